services:
  web:
	image: nginx
