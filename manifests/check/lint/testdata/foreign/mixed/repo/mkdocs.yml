markdown_extensions: [{emoji: {index: !!python/name:emoji.twemoji ""}}]
