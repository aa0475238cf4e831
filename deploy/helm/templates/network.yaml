{{- $labels := dict "app.kubernetes.io/name" "rookery" "app.kubernetes.io/instance" .Release.Name | toJson }}
# Client traffic, through your own Ingress or load balancer.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ $labels }}
  {{- with .Values.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector: {{ $labels }}
  ports: [{name: http, port: 80, targetPort: http}]
---
# Nodes discover each other through this service, even before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{ $labels }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports: [{name: gossip, port: 7946}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ $labels }}
spec:
  podSelector: {matchLabels: {{ $labels }}}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: http}
        {{- if .Values.botVoicePort }}
        - {port: bot-voice, protocol: UDP}
        {{- end }}
        {{- if .Values.voicePort }}
        - {port: voice, protocol: UDP}
        {{- if .Values.voiceTCPPort }}
        - {port: voice-tcp, protocol: TCP}
        {{- end }}
        {{- end }}
    # Gossip and node-to-node traffic, from other Rookery pods only. Calls are forwarded to random TCP ports.
    - from: [{podSelector: {matchLabels: {{ $labels }}}}]
      ports: [{port: 7946, protocol: UDP}, {protocol: TCP}]
{{- if gt (int .Values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ $labels }}}
{{- end }}
