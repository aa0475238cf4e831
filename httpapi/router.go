package httpapi

import (
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// router finds routes by method and path. In the pattern /api/users/{id}, "api" and "users" match in any letter case,
// and {id} is a parameter that matches any segment. A literal segment takes precedence over a parameter.
type router struct {
	root node
}

// node is a point in the tree of patterns. Its children are the segments that may follow there.
type node struct {
	literals  map[string]*node  // children by segment in lower case
	parameter *node             // child that matches any segment; nil: none
	routes    map[string]*route // of the patterns that end here, by method
}

// route serves one method and pattern.
type route struct {
	name    string   // of the operation, for limits and logs
	params  []string // names of the path parameters in their order
	handler handler
	rate    protocol.RateClass
	isLogin bool // a login operation, which reads and sets cookies
	public  bool // needs no access token
	rawBody bool // the handler reads the body itself

	acceptsLinks bool // a signed link is accepted in place of an access token
}

// add registers a route. It panics if another route has the same method and pattern.
func (rt *router) add(method, pattern string, r *route) {
	n := &rt.root
	for _, segment := range splitPath(pattern) {
		if name, ok := strings.CutPrefix(segment, "{"); ok {
			r.params = append(r.params, strings.TrimSuffix(name, "}"))
			if n.parameter == nil {
				n.parameter = &node{}
			}
			n = n.parameter
			continue
		}
		if n.literals == nil {
			n.literals = map[string]*node{}
		}
		key := strings.ToLower(segment)
		if n.literals[key] == nil {
			n.literals[key] = &node{}
		}
		n = n.literals[key]
	}
	if n.routes == nil {
		n.routes = map[string]*route{}
	}
	if n.routes[method] != nil {
		panic("httpapi: two routes for " + method + " " + pattern)
	}
	n.routes[method] = r
}

// splitPath returns the segments of a path. One trailing slash is ignored.
func splitPath(path string) []string {
	path = strings.TrimPrefix(path, "/")
	path = strings.TrimSuffix(path, "/")
	if path == "" {
		return nil
	}
	return strings.Split(path, "/")
}

// maxSegments limits the memory for the segments of a path that a client sends. No pattern has so many.
const maxSegments = 16

// find returns the route for a method and a URL-escaped path, or nil if there is none. It also returns the path
// parameters, unescaped. A GET route also serves HEAD.
func (rt *router) find(method, path string) (*route, map[string]string) {
	if method == "HEAD" {
		method = "GET"
	}
	if strings.Count(path, "/") > maxSegments {
		return nil, nil
	}
	r, values := rt.root.find(method, splitPath(path), nil)
	if r == nil || len(r.params) == 0 {
		return r, nil
	}
	params := make(map[string]string, len(r.params))
	for i, name := range r.params {
		params[name] = values[i]
	}
	return r, params
}

// find returns the route below n that matches segments, or nil. It appends the segments that match parameters to values,
// and returns that slice. It tries the literal child first, and the parameter child if that leads to no route.
func (n *node) find(method string, segments, values []string) (*route, []string) {
	if len(segments) == 0 {
		return n.routes[method], values
	}
	segment, err := url.PathUnescape(segments[0])
	if err != nil || segment == "" {
		return nil, nil
	}
	if next := n.literals[strings.ToLower(segment)]; next != nil {
		if r, v := next.find(method, segments[1:], values); r != nil {
			return r, v
		}
	}
	if n.parameter == nil {
		return nil, nil
	}
	return n.parameter.find(method, segments[1:], append(values, segment))
}
