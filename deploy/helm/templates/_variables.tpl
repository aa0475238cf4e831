{{/*
rookery.variables renders the list of environment variables. Each name appears once: settings, secret.keys and extraEnv
replace what the chart would set.
*/}}
{{- define "rookery.variables" }}
{{- $variables := dict }}
{{- /* Also for one replica: added pods would wait for it to stop, and Kubernetes replaces it only after they are ready. */}}
{{- if has "DATABASE_URL" (include "rookery.givenVariables" . | fromJsonArray) }}
{{- /* Kubernetes expands $(POD_IP) only in later variables. */}}
- {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
{{- /* IPv6 needs the brackets, and IPv4 allows them. */}}
{{- $_ := set $variables "ROOKERY_CLUSTER_LISTEN" (dict "value" "[$(POD_IP)]:7946") }}
{{- end }}
{{- if gt (int .Values.replicas) 1 }}
{{- $_ := set $variables "ROOKERY_JOIN" (dict "value" (printf "%s-nodes:7946" .Release.Name)) }}
{{- end }}

{{- if .Values.botVoicePort }}
{{- $_ := set $variables "ROOKERY_BOT_VOICE_PORT" (dict "value" (toString (int .Values.botVoicePort))) }}
{{- end }}

{{- if .Values.voicePort }}
{{- $_ := set $variables "ROOKERY_MEDIA_ADDRESS" (dict "valueFrom" (dict "fieldRef" (dict "fieldPath" "status.hostIP"))) }}
{{- $_ = set $variables "ROOKERY_MEDIA_UDP_PORT" (dict "value" (toString (int .Values.voicePort))) }}
{{- $_ = set $variables "ROOKERY_MEDIA_TCP_PORT" (dict "value" (toString (int .Values.voiceTCPPort))) }}
{{- else }}
{{- $_ := set $variables "ROOKERY_VOICE" (dict "value" "off") }}
{{- end }}
{{- if .Values.filesClaim }}
{{- $_ := set $variables "FILE_UPLOAD_DEST" (dict "value" "/files") }}
{{- end }}

{{- range $name, $value := .Values.settings }}
{{- if has $name $.Values.secret.keys }}
{{- fail (printf "%s is in both settings and secret.keys: remove one" $name) }}
{{- end }}
{{- if not (kindIs "invalid" $value) }}
{{- $_ := set $variables $name (dict "value" (include "rookery.text" (list $name $value))) }}
{{- end }}
{{- end }}

{{- /* The server reads these from files, which keeps them out of the environment of the programs that it starts. */}}
{{- $fromFile := .Files.Lines "secret-settings.txt" }}
{{- /* The value of these is the path of a file, whose content is in the Secret. */}}
{{- $paths := concat (.Files.Lines "file-settings.txt") (list "SSL_CERT_FILE" "GOOGLE_APPLICATION_CREDENTIALS"
  "AWS_SHARED_CREDENTIALS_FILE" "AWS_CONFIG_FILE" "AWS_CA_BUNDLE" "AZURE_CLIENT_CERTIFICATE_PATH" "PGSSLROOTCERT" "PGSSLCERT" "PGSSLKEY") }}
{{- range .Values.secret.keys }}
{{- $file := dict "value" (printf "/run/secrets/rookery/%s" .) }}
{{- if has . $fromFile }}
{{- $_ := set $variables (printf "%s_FILE" .) $file }}
{{- else if has . $paths }}
{{- $_ := set $variables . $file }}
{{- else }}
{{- $_ := set $variables . (dict "valueFrom" (dict "secretKeyRef" (dict "name" (toString $.Values.secret.name) "key" .))) }}
{{- end }}
{{- end }}

{{- /* These come first and keep their order, so that later variables can refer to them. */}}
{{- range .Values.extraEnv }}
{{- if or (has .name $.Values.secret.keys) (hasKey ($.Values.settings | default dict) .name) }}
{{- fail (printf "%s is in extraEnv, and also in settings or secret.keys: remove one" .name) }}
{{- end }}
{{- $_ := unset $variables .name }}
- {{ toJson . }}
{{- end }}
{{- range $name, $variable := $variables }}
- {{ toJson (set $variable "name" $name) }}
{{- end }}
{{- end }}

{{/*
rookery.givenVariables renders the names of the variables that the operator has set, as a JSON array.
*/}}
{{- define "rookery.givenVariables" }}
{{- $names := .Values.secret.keys | default list }}
{{- range $name, $value := .Values.settings }}
{{- if $value }}
{{- $names = append $names (trimSuffix "_FILE" $name) }}
{{- end }}
{{- end }}
{{- range .Values.extraEnv }}
{{- $names = append $names (trimSuffix "_FILE" .name) }}
{{- end }}
{{- toJson $names }}
{{- end }}

{{/*
rookery.text renders the value of a setting as the operator has written it. It takes a list of the name and the value. YAML
has turned on and off into booleans, and numbers into floats, which templates would print as 1e+06.
*/}}
{{- define "rookery.text" }}
{{- $name := first . }}
{{- $value := last . }}
{{- $saysOnOff := and (hasPrefix "ROOKERY_" $name) (not (has $name (list "ROOKERY_SECURE_COOKIES" "ROOKERY_PUSH_PRIVATE"))) }}
{{- if kindIs "string" $value }}
{{- $value }}
{{- else if kindIs "slice" $value }}
{{- join "," $value }}
{{- else if kindIs "map" $value }}
{{- fail (printf "settings.%s must be a string, number, boolean or list" $name) }}
{{- else if and (kindIs "bool" $value) $saysOnOff }}
{{- ternary "on" "off" $value }}
{{- else }}
{{- toJson $value }}
{{- end }}
{{- end }}
