# The image that deploy/container/Dockerfile builds, in a registry of yours.
image: ""

# One node has its own Postgres. More nodes need DATABASE_URL, and ROOKERY_BLOB_URL or filesClaim.
replicas: 1

# A Secret of yours. Its keys are environment variables: those of deploy/docs/settings.md, such as DATABASE_URL, and the
# credentials of a bucket, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
secret:
  name: ""
  keys: []

# A ServiceAccount of yours, if the cloud grants access to the bucket through it.
serviceAccount: ""

# Other environment variables. They replace those that the chart sets, such as ROOKERY_MEDIA_ADDRESS.
settings: {}
#  ROOKERY_PUBLIC_URL: https://chat.example.com
#  TRUST_PROXY: 10.0.0.0/8

# Disk of each node: its Postgres, uploads and recordings.
storage:
  size: 20Gi
  class: ""

# A claim that all nodes can write (ReadWriteMany) for uploaded files.
filesClaim: ""

# UDP port for voice on each machine, open to browsers at the address of the machine. 0: no built-in voice, for example because
# the Pod Security Standard of the namespace forbids host ports.
voicePort: 7882

resources:
  requests: {cpu: 250m, memory: 512Mi}
