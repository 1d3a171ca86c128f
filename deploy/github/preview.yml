# Comments on a pull request with what it does to your clusters, and fails if a manifest is invalid. It needs no cluster.
# Copy it to .github/workflows in the repository of your manifests, and set paths, IMAGE and FOLDER.
# Do not change the trigger to pull_request_target: the job would get a token that can write for any fork.
name: Preview

on:
  pull_request:
    # Remove this line if the check is required: it would stay pending in other pull requests.
    paths: [clusters/**]

permissions:
  contents: read
  pull-requests: write

concurrency:
  group: preview-${{ github.event.pull_request.number }}
  cancel-in-progress: true

env:
  IMAGE: registry.example.org/shardwright:0.1.0 # the version of your operator
  FOLDER: clusters

jobs:
  preview:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          path: new
          persist-credentials: false
          fetch-depth: 2

      # If your registry needs a login, add docker/login-action here.

      # The kubectl of the runner builds kustomizations. Render remote bases and placeholders in an earlier step.
      # No text of the pull request becomes part of a command: it goes from file to file.
      - name: Compare with the base branch
        id: preview
        run: |
          git -C new worktree add --quiet --detach ../old HEAD^1
          mkdir -p "old/$FOLDER" "new/$FOLDER"
          code=0
          docker run --rm --network none --volume "$PWD:/work:ro" --workdir /work/new \
            --volume "$(command -v kubectl):/usr/local/bin/kubectl:ro" "$IMAGE" \
            preview "$FOLDER" --against "../old/$FOLDER" --no-remote --output markdown >preview.md || code=$?
          [ -s preview.md ] || echo 'There is no preview. The log of the job says why.' >preview.md
          cat preview.md >>"$GITHUB_STEP_SUMMARY"
          echo "code=$code" >>"$GITHUB_OUTPUT"

      # The token for a fork cannot write. Its preview is in the summary of the job.
      - name: Comment
        if: github.event.pull_request.head.repo.full_name == github.repository
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          export MARKER="<!-- shardwright preview of $FOLDER -->"
          { echo "$MARKER"; cat preview.md; } >comment.md
          ids=$(gh api --paginate "repos/$GH_REPO/issues/$NUMBER/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id')
          if [ -n "$ids" ]; then
            gh api --silent --method PATCH "repos/$GH_REPO/issues/comments/$(head -n 1 <<<"$ids")" --field body=@comment.md
          else
            gh pr comment "$NUMBER" --body-file comment.md
          fi

      # The exit code 3 means a loss, a restart, or something unknown. To fail for that too, remove its condition.
      - name: Fail if a manifest is invalid
        if: steps.preview.outputs.code != '0' && steps.preview.outputs.code != '3'
        run: exit 1
