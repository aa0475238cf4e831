package trace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"sync/atomic"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	oteltrace "go.opentelemetry.io/otel/trace"
)

// tracer is nil while tracing is off.
var tracer atomic.Pointer[oteltrace.Tracer]

// parentKey is the name of the header that carries the parent of a span between programs (W3C Trace Context).
const parentKey = "traceparent"

// Span is a step of a request. The zero Span belongs to a request that is not traced, and does nothing.
type Span struct {
	span oteltrace.Span // nil: not traced
}

// Start begins the first span of a request. The returned context has the span, so that ParentOf finds it.
func Start(ctx context.Context, name string) (context.Context, Span) {
	t := tracer.Load()
	if t == nil {
		return ctx, Span{}
	}
	ctx, span := (*t).Start(ctx, name, oteltrace.WithSpanKind(oteltrace.SpanKindServer))
	if !span.IsRecording() { // OTEL_TRACES_SAMPLER has not selected the request
		return ctx, Span{}
	}
	return ctx, Span{span}
}

// Continue begins a child of a span from another actor or node. parent is the string that Span.AsParent returned there.
func Continue(parent, name string) Span {
	t := tracer.Load()
	if parent == "" || t == nil { // the request is not traced, or tracing is off on this node
		return Span{}
	}
	ctx := propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{parentKey: parent})
	_, span := (*t).Start(ctx, name)
	return Span{span}
}

// AsParent returns the string to pass to Continue to begin a child of this span.
func (s Span) AsParent() string {
	if s.span == nil {
		return ""
	}
	return ParentOf(oteltrace.ContextWithSpan(context.Background(), s.span))
}

// ParentOf is like Span.AsParent, for the span in ctx. It returns "" if the request is not traced.
func ParentOf(ctx context.Context) string {
	if tracer.Load() == nil || !oteltrace.SpanContextFromContext(ctx).IsSampled() {
		return ""
	}
	carrier := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(ctx, carrier)
	return carrier[parentKey]
}

// SetNumber adds a number with a name to the span, such as how many rows a commit has.
func (s Span) SetNumber(name string, n int) {
	if s.span != nil {
		s.span.SetAttributes(attribute.Int(name, n))
	}
}

// End ends the span. An error marks it as failed.
func (s Span) End(err error) {
	if s.span == nil {
		return
	}
	if err != nil {
		s.span.SetStatus(codes.Error, err.Error())
	}
	s.span.End()
}

// endpoint returns the URL of the program that receives the spans, or "" if the operator has set none.
func endpoint() string {
	return cmp.Or(os.Getenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"), os.Getenv("OTEL_EXPORTER_OTLP_ENDPOINT"))
}

// isConfigured reports whether the operator has named a receiver and has not turned tracing off.
func isConfigured() bool {
	return endpoint() != "" && os.Getenv("OTEL_TRACES_EXPORTER") != "none" && os.Getenv("OTEL_SDK_DISABLED") != "true"
}

// Check returns an error if the OTEL variables ask for something that this package does not offer.
func Check() error {
	if name := os.Getenv("OTEL_TRACES_EXPORTER"); name != "" && name != "otlp" && name != "none" {
		return fmt.Errorf("$OTEL_TRACES_EXPORTER is %q, must be otlp or none", name)
	}
	if !isConfigured() {
		return nil
	}
	protocol := cmp.Or(os.Getenv("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL"), os.Getenv("OTEL_EXPORTER_OTLP_PROTOCOL"))
	if protocol != "" && protocol != "http/protobuf" {
		return fmt.Errorf("$OTEL_EXPORTER_OTLP_PROTOCOL is %q, must be http/protobuf, which receivers offer at port 4318",
			protocol)
	}
	u, err := url.Parse(endpoint())
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" {
		return errors.New("$OTEL_EXPORTER_OTLP_ENDPOINT must look like http://127.0.0.1:4318")
	}
	return nil
}

// Setup turns tracing on if the standard variables of OpenTelemetry name a receiver. The library itself reads further
// variables, such as OTEL_TRACES_SAMPLER and OTEL_SERVICE_NAME. stop sends the last spans.
func Setup(ctx context.Context, version string, log *slog.Logger) (stop func(context.Context) error, err error) {
	if !isConfigured() {
		return func(context.Context) error { return nil }, nil
	}
	exporter, err := otlptracehttp.New(ctx)
	if err != nil {
		return nil, fmt.Errorf("send traces: %w", err)
	}
	defaults := resource.WithAttributes(semconv.ServiceName("rookery"), semconv.ServiceVersion(version))
	serviceInfo, err := resource.New(ctx, defaults, resource.WithHost(), resource.WithFromEnv()) // later options win
	if err != nil {
		return nil, fmt.Errorf("$OTEL_RESOURCE_ATTRIBUTES: %w", err)
	}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) {
		log.Warn("traces are lost, because their receiver did not accept them", "error", err)
	}))
	provider := sdktrace.NewTracerProvider(sdktrace.WithBatcher(exporter), sdktrace.WithResource(serviceInfo))
	tracer.Store(new(provider.Tracer("github.com/rookery-chat/rookery")))
	return func(ctx context.Context) error {
		tracer.Store(nil)
		return provider.Shutdown(ctx)
	}, nil
}
