# Chooses the versions of Elasticsearch for a run. Needs dev/lib/output.sh and dev/versions. Works with bash 3.2.
# shellcheck shell=bash

# elasticsearch_candidates: the versions to choose from, newest first.
elasticsearch_candidates() {
  local version versions
  versions=$(tr -s ', \t\r' '\n' <<<"${ELASTICSEARCH_VERSIONS:-$ELASTICSEARCH}" | sed '/^$/d')
  while read -r version; do
    [[ $version =~ ^(7\.17|[89]\.[0-9]+)\.[0-9]+$ ]] ||
      die "ELASTICSEARCH_VERSIONS: '$version' is not a version from 7.17 to 9. Use a list such as \"$ELASTICSEARCH\"."
  done <<<"$versions"
  sort -u -t . -k 1,1nr -k 2,2nr -k 3,3nr <<<"$versions"
}

# choose_elasticsearch newest|each-major|none [IMAGE]: sets ELASTICSEARCH_VERSIONS to the newest version that is available,
# or to the newest of each major version. IMAGE is the argument for dev/images/build, which then builds the images.
# Without IMAGE, the images come from their registry, which has all versions.
choose_elasticsearch() {
  local candidates version image chosen='' missing=''
  if [ "$1" = none ]; then
    ELASTICSEARCH_VERSIONS=
    return
  fi
  candidates=$(elasticsearch_candidates)
  for version in $candidates; do
    [[ $chosen != *" ${version%%.*}."* ]] || continue
    image=official
    [ -z "${2:-}" ] || image=$("$DEV/images/build" "$2" "$version" --optional)
    if [ -z "$image" ]; then
      missing="$missing, $version"
    else
      chosen="$chosen $version"
      [ "$1" = each-major ] || break
    fi
  done
  [ -n "$chosen" ] ||
    refused "Elasticsearch ${missing#, }" "Check the network and Maven's settings.xml, or name other versions in ELASTICSEARCH_VERSIONS."
  export ELASTICSEARCH_VERSIONS=${chosen# }
  say "using Elasticsearch ${ELASTICSEARCH_VERSIONS// /, }${missing:+, because ${missing#, } cannot be downloaded}"
}

# version_in_archive TAR: the version of the image in a docker-archive, which must have the official name.
version_in_archive() {
  local manifest name='"docker\.elastic\.co/elasticsearch/elasticsearch:([0-9]+\.[0-9]+\.[0-9]+)"'
  manifest=$(tar -xOf "$1" manifest.json 2>/dev/null) || die "E2E_ELASTICSEARCH_ARCHIVE: $1 is not a docker-archive"
  [[ $manifest =~ $name ]] || die "E2E_ELASTICSEARCH_ARCHIVE: $1 has no image docker.elastic.co/elasticsearch/elasticsearch:VERSION"
  echo "${BASH_REMATCH[1]}"
}
