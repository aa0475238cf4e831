# The image built from deploy/container/Dockerfile, in your own registry.
image: ""

# A single node runs an embedded Postgres. Multiple nodes need DATABASE_URL, and ROOKERY_BLOB_URL or filesClaim.
# For scheduled backups that outlast the volumes, put a bucket into the Secret as ROOKERY_BACKUP_TO.
replicas: 1

# An existing Secret. Its keys are environment variables: settings from deploy/docs/settings.md, such as DATABASE_URL, and
# bucket credentials, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
secret:
  name: ""
  keys: []

# An existing ServiceAccount, if your cloud provider uses it to grant access to the bucket.
serviceAccount: ""

# Other environment variables. They override the chart's defaults, such as ROOKERY_MEDIA_ADDRESS.
settings: {}
#  ROOKERY_PUBLIC_URL: https://chat.example.com
#  TRUST_PROXY: 10.0.0.0/8

# Annotations of the Service for clients. With these, the HAProxy Kubernetes Ingress Controller sends the sockets of a small
# community to one node: see deploy/docs/proxy.md. Set this to null to remove them.
serviceAnnotations:
  haproxy.org/load-balance: url_param community
  haproxy.org/backend-config-snippet: |
    hash-type consistent
    hash-balance-factor 150

# Each node's persistent volume, for the embedded Postgres, uploads and recordings.
storage:
  size: 20Gi
  class: ""

# An existing ReadWriteMany PersistentVolumeClaim for uploaded files, shared by all nodes.
filesClaim: ""

# UDP host port for voice, which browsers must be able to reach on each Kubernetes node. Set it to 0 to disable built-in voice,
# for example if the namespace's Pod Security Standard forbids host ports.
voicePort: 7882
# TCP host port for users who can't use UDP. Set it to 0 to disable the fallback.
voiceTCPPort: 7881
# UDP host port for the audio of music bots, such as 7883. With 0, they can't reach the server.
botVoicePort: 0

# Runs the pods without the server, so that you can restore a backup with kubectl exec.
maintenance: false

resources:
  requests: {cpu: 250m, memory: 512Mi}
