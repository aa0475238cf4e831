# The Debian package. pack-deb.sh sets the variables.
name: rookery
arch: ${ARCHITECTURE}
platform: linux
version: ${PACKAGE_VERSION}
version_schema: none
section: net
priority: optional
maintainer: The Rookery authors <rookery-chat@users.noreply.github.com>
homepage: https://github.com/rookery-chat/rookery
license: Apache-2.0
description: |
  self-hosted realtime community server
  Communities with text and voice channels, threads, direct messages, roles,
  moderation, files, notifications, voice and video. The web client is included.
depends: [adduser, ca-certificates, postgresql]
recommends: [ffmpeg]
contents:
  - src: ${SERVER}
    dst: /usr/bin/rookery
    expand: true
    file_info: {mode: 0755}
  - src: ${MEDIA_SERVER}
    dst: /usr/bin/rookery-media
    expand: true
    file_info: {mode: 0755}
  - src: deploy/systemd/rookery.service
    dst: /usr/lib/systemd/system/rookery.service
    file_info: {mode: 0644}
  - src: deploy/package/settings.conf
    dst: /usr/lib/systemd/system/rookery.service.d/settings.conf
    file_info: {mode: 0644}
  - src: deploy/package/rookery.toml
    dst: /etc/rookery/rookery.toml
    type: config
    file_info: {mode: 0640}
  - src: LICENSE
    dst: /usr/share/doc/rookery/copyright
    file_info: {mode: 0644}
  - src: httpapi/license/notices.txt
    dst: /usr/share/doc/rookery/notices.txt
    file_info: {mode: 0644}
scripts:
  postinstall: deploy/package/postinst
  preremove: deploy/package/prerm
  postremove: deploy/package/postrm
