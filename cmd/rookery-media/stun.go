package main

import (
	"fmt"
	"net"

	"github.com/pion/stun/v4"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// openSTUN opens a UDP socket. Browsers that reach this machine at host reach the socket at the returned address.
func openSTUN(host string) (socket net.PacketConn, address string, err error) {
	bind := &net.UDPAddr{} // any free port, on all interfaces unless host is a loopback address
	if ip := net.ParseIP(host); ip != nil && ip.IsLoopback() {
		bind.IP = ip
	}
	if socket, err = net.ListenUDP("udp", bind); err != nil {
		return nil, "", fmt.Errorf("open a port for STUN: %w", err)
	}
	_, port, err := net.SplitHostPort(socket.LocalAddr().String())
	return socket, net.JoinHostPort(host, port), err
}

// serveSTUN reports to browsers from which public address their packets arrive (RFC 8489), until the socket fails.
func serveSTUN(socket net.PacketConn) {
	const maxSTUNRequest = 512 // bytes; requests of browsers have only 20
	var buf [maxSTUNRequest]byte
	for {
		n, client, err := socket.ReadFrom(buf[:])
		if err != nil {
			return
		}
		if response := stunResponse(buf[:n], client); response != nil {
			_, _ = socket.WriteTo(response, client) // if the response is lost, the browser repeats its request
		}
	}
}

// stunResponse returns the response to a binding request, and nil for any other packet.
func stunResponse(packet []byte, client net.Addr) []byte {
	defer panics.Log(nil, "answer a STUN request")
	address, ok := client.(*net.UDPAddr)
	if !ok || !stun.IsMessage(packet) {
		return nil
	}
	request := &stun.Message{Raw: packet}
	if request.Decode() != nil || request.Type != stun.BindingRequest {
		return nil
	}
	response, err := stun.Build(stun.NewTransactionIDSetter(request.TransactionID), stun.BindingSuccess,
		&stun.XORMappedAddress{IP: address.IP, Port: address.Port})
	if err != nil {
		return nil
	}
	return response.Raw
}
