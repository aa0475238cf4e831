apiVersion: v2
name: rookery
description: self-hosted realtime community server
type: application
version: 1.3.0
appVersion: 1.3.0
home: https://github.com/rookery-chat/rookery
icon: https://raw.githubusercontent.com/rookery-chat/rookery/main/httpapi/web/client/public/icon.png
