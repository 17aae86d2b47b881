using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>Samples the responses whose shape no handler declares: exports, streams, errors and form definitions.</summary>
internal static class ResponseSurface
{
    public static async Task<IEnumerable<SurfaceEntry>> CollectAsync(ApiServerFixture server)
    {
        var client = server.Admin;
        var export = $"/api/chat/sessions/{server.ChatSessionId}/export";
        var entries = new List<SurfaceEntry>();
        await GetAsync("chat export", export);
        await GetAsync("chat export as markdown", $"{export}?format=markdown");
        await GetAsync("chat export as json", $"{export}?format=json");
        await GetAsync("audit export", "/api/audit/export");
        await GetAsync("OAuth resource metadata", "/.well-known/oauth-protected-resource/mcp");
        await GetAsync("error for an unknown resource", "/api/clusters/unknown");
        await PostAsync("error for an invalid body", "/api/wall", new { name = "", days = -1 });
        await PostAsync("error for an unknown tool", "/api/tools/execute", new { tool = "unknown" });
        await PostAsync("chat stream", "/api/chat", new { message = "list the vms" }, ("Accept", "text/event-stream"));

        // The body of this route is parsed by hand, so its declared type could be out of date.
        var call = new JsonObject { ["tool"] = "get_vms", ["args"] = new JsonObject() };
        call["confirmed"] = false;
        call["dryRun"] = true;
        call["seen"] = "";
        using var accepted = await client.SendAsync(HttpMethod.Post, "/api/tools/execute", call);
        entries.Add(new SurfaceEntry("tool call with every field").With(Trait.Is, $"{(int)accepted.StatusCode}"));

        // These names are keys of dictionaries in request bodies, or parts of URLs.
        foreach (var kind in (await client.GetAsync("/api/notifications"))["kinds"]!.AsArray())
        {
            var path = $"notification channel {kind!["kind"]}";
            entries.Add(new(path));
            entries.AddRange(
                from field in kind["fields"]!.AsArray()
                select new SurfaceEntry(SurfaceEntry.Join(path, $"{field!["id"]}"))
                    .With(Trait.OneOf, field["choices"]?.AsArray().Select(choice => $"{choice}") ?? [])
                    .RequiredIf(!field["optional"]!.GetValue<bool>())
            );
        }

        var measures = (await client.GetAsync("/api/monitor/settings"))["measures"]!.AsArray();
        entries.AddRange(measures.Select(m => new SurfaceEntry($"alert measure {m!["name"]}")));
        var runbooks = (await client.GetAsync("/api/runbooks?cluster=demo")).AsArray();
        entries.AddRange(runbooks.Select(r => new SurfaceEntry($"runbook {r!["name"]}")));
        return entries;

        async Task GetAsync(string name, string path) =>
            entries.AddRange(await DescribeAsync(name, await client.SendAsync(HttpMethod.Get, path)));

        async Task PostAsync(string name, string path, object body, params (string, string)[] headers) =>
            entries.AddRange(await DescribeAsync(name, await client.SendAsync(HttpMethod.Post, path, body, headers)));
    }

    private static async Task<IEnumerable<SurfaceEntry>> DescribeAsync(string name, HttpResponseMessage response)
    {
        using (response)
        {
            var mediaType = response.Content.Headers.ContentType?.MediaType;
            var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var body = mediaType switch
            {
                "application/json" or "application/problem+json" => JsonNode.Parse(text),
                "application/x-ndjson" or "application/jsonl" => new JsonArray([
                    .. lines.Select(l => JsonNode.Parse(l)),
                ]),
                "text/event-stream" => new JsonArray([.. JsonClient.ParseEventStream(text)]),
                _ => null,
            };
            var entry = new SurfaceEntry(name)
                .With(Trait.Is, $"{(int)response.StatusCode} {mediaType}")
                .With(Trait.Has, lines.Where(line => line.StartsWith("event:", StringComparison.Ordinal)));
            return body is null
                ? [entry]
                : JsonSurface.FromSample(SurfaceEntry.Join(name, "body"), body).Prepend(entry);
        }
    }
}
