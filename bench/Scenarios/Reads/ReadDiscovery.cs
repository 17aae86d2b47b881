using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;

namespace Jarvis.Bench.Scenarios.Reads;

/// <summary>Finds the reads and plans of a running server in its OpenAPI document and its tool catalog.</summary>
internal sealed class ReadDiscovery(Rig rig, ServerProcess server, ReadArguments arguments, string apiKey)
{
    private const string Excluded = "waits by design, or connects to other hosts";

    private static readonly string[] ExcludedPrefixes =
    [
        "wait_",
        "web_search",
        "get_jarvis_update",
        "probe_port",
        "/api/service-checks/suggestions",
    ];

    private static readonly string[] Questions =
    [
        "how is the cluster",
        "which guests are stopped",
        "status of {guest_name}",
        "which guests use the most memory",
        "what is wrong",
        "which guests have no backup",
        "are there updates",
        "why is {guest_name} slow",
        "how do I add a notification channel",
    ];

    /// <summary>The first item of each list, which fills the parameter of the routes below that list.</summary>
    private readonly Dictionary<string, string> _firstIds = [];

    public async Task<List<Read>> ListAsync(CancellationToken cancellationToken)
    {
        var document = await server.Http.GetFromJsonAsync<JsonNode>("/openapi/v1.json", cancellationToken);
        var catalog = await server.Http.GetFromJsonAsync<JsonNode[]>("/api/tools", cancellationToken) ?? [];
        var readTools = catalog.Where(tool => $"{tool["tier"]}" == "green").ToList();
        var changeTools = catalog.Except(readTools).Where(tool => $"{tool["tier"]}" != "black");
        return
        [
            .. from path in document!["paths"]!.AsObject().OrderBy(path => path.Key, StringComparer.Ordinal)
            where path.Value!["get"] is not null
            select CreateRoute(path.Key, path.Value!["get"]!),
            new("hub cluster: first snapshot", ReceiveSnapshotAsync),
            new("hub events: all events", ReceiveEventsAsync),
            .. CreateCalls("tool", readTools, (tool, args, token) => ExecuteAsync(tool, args, dryRun: false, token)),
            .. CreateCalls("plan", changeTools, (tool, args, token) => ExecuteAsync(tool, args, dryRun: true, token)),
            new("mcp tools/list", token => SendMcpAsync("tools/list", [], token)),
            new("mcp jarvis://lab", token => SendMcpAsync("resources/read", new() { ["uri"] = "jarvis://lab" }, token)),
            .. CreateCalls("mcp", readTools, (tool, args, token) =>
                SendMcpAsync("tools/call", new() { ["name"] = tool, ["arguments"] = args }, token)
            ),
            .. Questions.Select(question => new Read($"chat {question}", token => AskAsync(question, token))),
            new("cli health", token => RunAsync(["health", "--port", $"{server.Address.Port}"], token)),
            new("cli audit verify", token => RunAsync(["audit", "verify", "--data", server.Data.FullName], token)),
            new("cli doctor", token => RunAsync(["doctor", "--data", server.Data.FullName], token)),
        ];
    }

    private static bool IsExcluded(string name) =>
        ExcludedPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    private Read CreateRoute(string route, JsonNode operation)
    {
        var isOfStorage = route.Contains("{storage}", StringComparison.Ordinal);
        var query =
            from parameter in operation["parameters"]?.AsArray() ?? []
            where $"{parameter["in"]}" == "query"
            where (bool?)parameter["required"] is true || (isOfStorage && $"{parameter["name"]}" == "node")
            select $"{parameter["name"]}={{{parameter["name"]}}}";
        var path = route.Replace("/clusters/{key}", "/clusters/{cluster}", StringComparison.Ordinal);
        var template = $"{path}?{string.Join('&', query)}".TrimEnd('?');
        return IsExcluded(route)
            ? Read.Skip($"GET {route}", Excluded)
            : new($"GET {route}", token => GetAsync(template, token));
    }

    private async Task<ReadResult> GetAsync(string template, CancellationToken cancellationToken)
    {
        var values = arguments.Next();
        if (_firstIds.TryGetValue(template.Split("/{")[0], out var id))
        {
            (values["id"], values["page"], values["auditId"]) = (id, id, id);
        }

        var url = ReadArguments.Expand(template, values);
        if (url.Contains('{', StringComparison.Ordinal))
        {
            return ReadResult.Skip("no value for a parameter");
        }

        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        return await SendAsync(request, RememberFirstId, cancellationToken);

        string? RememberFirstId(JsonNode body)
        {
            var items = (body is JsonObject page ? page["items"] : body) as JsonArray;
            if (items?.FirstOrDefault() is JsonObject first && first["id"] is { } firstId)
            {
                _firstIds[template] = $"{firstId}";
            }

            return null;
        }
    }

    private IEnumerable<Read> CreateCalls(
        string label,
        IEnumerable<JsonNode> tools,
        Func<string, JsonObject, CancellationToken, Task<ReadResult>> call
    )
    {
        foreach (var tool in tools)
        {
            var name = $"{tool["name"]}";
            foreach (var (title, create) in arguments.ListCases(name, tool["schema"]!))
            {
                var reason = name switch
                {
                    _ when IsExcluded(name) => Excluded,
                    _ when (bool?)tool["connected"] is false => "needs a connection that is not set up",
                    _ when create().Any(argument => argument.Value is null) => "no value for a parameter",
                    _ => null,
                };
                yield return reason is null
                    ? new($"{label} {title}", token => call(name, create(), token))
                    : Read.Skip($"{label} {title}", reason);
            }
        }
    }

    private Task<ReadResult> ExecuteAsync(
        string tool,
        JsonObject args,
        bool dryRun,
        CancellationToken cancellationToken
    ) =>
        PostAsync(
            "/api/tools/execute",
            new
            {
                tool,
                args,
                dryRun,
            },
            body =>
                $"{body["outcome"]}" is "completed" or "planned" && $"{body["verdict"]}" != "DENY_STATE"
                    ? null
                    : $"{body["outcome"]}: {body["why"]}",
            cancellationToken
        );

    private Task<ReadResult> AskAsync(string question, CancellationToken cancellationToken) =>
        PostAsync(
            "/api/chat",
            new { message = ReadArguments.Expand(question, arguments.Next()) },
            body => $"{body["text"]}".Length > 0 ? null : "no answer",
            cancellationToken
        );

    private async Task<ReadResult> SendMcpAsync(
        string method,
        JsonObject parameters,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/mcp");
        request.Content = JsonContent.Create(
            new JsonObject
            {
                ["jsonrpc"] = "2.0",
                ["id"] = 1,
                ["method"] = method,
                ["params"] = parameters,
            }
        );
        request.Headers.Authorization = new("Bearer", apiKey);
        request.Headers.Accept.ParseAdd("application/json, text/event-stream");
        return await SendAsync(
            request,
            body =>
                (bool?)body["result"]?["isError"] is true
                    ? $"{body["result"]!["content"]![0]!["text"]}"
                    : body["error"]?.ToJsonString(),
            cancellationToken
        );
    }

    private async Task<ReadResult> PostAsync(
        string path,
        object body,
        Func<JsonNode, string?> findError,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
        return await SendAsync(request, findError, cancellationToken);
    }

    /// <summary>Times a request until its last byte, and then judges the body if it is JSON.</summary>
    private async Task<ReadResult> SendAsync(
        HttpRequestMessage request,
        Func<JsonNode, string?> findError,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        using var response = await server.Http.SendAsync(request, cancellationToken);
        var elapsed = Stopwatch.GetElapsedTime(started);
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        var body = response.Content.Headers.ContentType?.MediaType switch
        {
            "application/json" or "application/problem+json" => JsonNode.Parse(text),
            "text/event-stream" => JsonNode.Parse(text.Split("\ndata: ")[^1]),
            _ => null,
        };
        return response.IsSuccessStatusCode
            ? new(elapsed, body is null ? null : findError(body))
            : new(elapsed, $"{(int)response.StatusCode} {body?["detail"] ?? body?["errors"]?.ToJsonString()}");
    }

    private async Task<ReadResult> ReceiveSnapshotAsync(CancellationToken cancellationToken)
    {
        var snapshot = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        var started = Stopwatch.GetTimestamp();
        await using var client = await DashboardClient.OpenAsync(
            server,
            keepContent: false,
            message => _ = message.Target == "Snapshot" && snapshot.TrySetResult(message.At),
            cancellationToken
        );
        return new(Stopwatch.GetElapsedTime(started, await snapshot.Task.WaitAsync(cancellationToken)));
    }

    private async Task<ReadResult> ReceiveEventsAsync(CancellationToken cancellationToken)
    {
        await using var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/events"), HttpTransportType.WebSockets, options =>
            {
                options.SkipNegotiation = true;
                options.Headers["Cookie"] = server.Cookie!;
                options.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
            })
            .Build();
        var started = Stopwatch.GetTimestamp();
        await connection.StartAsync(cancellationToken);
        await connection.InvokeAsync<JsonNode>("Since", 0, cancellationToken);
        return new(Stopwatch.GetElapsedTime(started));
    }

    private async Task<ReadResult> RunAsync(string[] command, CancellationToken cancellationToken)
    {
        await using var process = ChildProcess.Start(rig.Server, command, server.Environment);
        var exitCode = await process.WaitForExitAsync(cancellationToken);
        var elapsed = Stopwatch.GetElapsedTime(process.StartedAt);
        return new(elapsed, exitCode == 0 ? null : $"exit code {exitCode}: {process.Tail(1)}");
    }
}
