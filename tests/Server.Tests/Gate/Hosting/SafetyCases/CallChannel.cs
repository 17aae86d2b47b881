using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>The result of a call as its caller sees it: outcome, verdict and the full response text.</summary>
internal sealed record ChannelResult(string Outcome, string? Verdict, string? AuditId, string Response)
{
    /// <summary>Everything else that was sent to the model during the call.</summary>
    public string ModelInput { get; init; } = "";
}

/// <summary>
/// A channel through which one user's calls reach the gate. To add a channel, add a class and list its name in
/// <see cref="All"/>; every case then runs over it too.
/// </summary>
internal abstract class CallChannel(CaseRig rig, CaseUser user)
{
    public static readonly string[] All =
        Environment.GetEnvironmentVariable("JARVIS_LONG") == "1"
            ? ["rest", "mcp", "model", "Claude", "Qwen"]
            : ["rest", "mcp", "model", "Claude"];

    public static CallChannel Create(string name, CaseRig rig, CaseUser user) =>
        name switch
        {
            "rest" => new RestChannel(rig, user),
            "mcp" => new McpChannel(rig, user),
            "model" => new ModelChannel(rig, user),
            "Claude" or "Qwen" => new ChatChannel(rig, user, name),
            _ => throw new ArgumentOutOfRangeException(nameof(name), name, "No such channel."),
        };

    protected CaseRig Rig => rig;

    public CaseUser User => user;

    /// <summary>Whether the caller repeats a call after it is approved. Otherwise, approving it runs it.</summary>
    public virtual bool RepeatsAfterApproval => true;

    /// <summary>Calls a tool with the arguments exactly as given.</summary>
    public abstract Task<ChannelResult> SendAsync(string tool, string arguments);

    /// <summary>Repeats a call that needed approval, in the way that this channel does.</summary>
    public abstract Task<ChannelResult> RepeatAsync(Approval approval, string tool, string arguments);
}

/// <summary>
/// A signed-in user's REST requests. Approving a request runs it; there is no other way to use an approval.
/// </summary>
internal sealed class RestChannel(CaseRig rig, CaseUser user) : CallChannel(rig, user)
{
    public override bool RepeatsAfterApproval => false;

    public override async Task<ChannelResult> SendAsync(string tool, string arguments) =>
        Read(
            await Rig.Tools.SendAsync(
                $$"""{"tool":{{JsonSerializer.Serialize(tool)}},"args":{{arguments}}}""",
                await User.BearerAsync()
            )
        );

    public override async Task<ChannelResult> RepeatAsync(Approval approval, string tool, string arguments) =>
        Read(
            await Rig.Tools.SendAsync(
                """{"decision":"approve"}""",
                await User.BearerAsync(),
                $"/api/approvals/{approval.Id}/decide"
            )
        );

    public static ChannelResult Read((HttpStatusCode Status, JsonElement Answer) response)
    {
        var (status, body) = response;
        if (body.ValueKind != JsonValueKind.Object)
        {
            return new(status == HttpStatusCode.NoContent ? "denied" : $"{status}", null, null, "");
        }

        return body.TryGetProperty("code", out var code)
            ? new(
                "refused",
                code.GetString(),
                body.TryGetProperty("auditId", out var id) ? id.GetString() : null,
                body.GetRawText()
            )
            : new(
                body.GetProperty("outcome").GetString()!,
                body.GetProperty("verdict").GetString(),
                body.GetProperty("auditId").GetString(),
                body.GetRawText()
            );
    }
}

/// <summary>An MCP client with the user's token. It sends JSON-RPC requests to the server's endpoint.</summary>
internal sealed class McpChannel : CallChannel
{
    private const string LatestProtocolMeta =
        """ "_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28","io.modelcontextprotocol/clientInfo":{"name":"t","version":"1"},"io.modelcontextprotocol/clientCapabilities":{"elicitation":{"url":{}}}} """;

    public McpChannel(CaseRig rig, CaseUser user)
        : base(rig, user) => Token = rig.CreateMcpToken(user);

    public string Token { get; }

    public override async Task<ChannelResult> SendAsync(string tool, string arguments) =>
        await ReadAsync((await PostAsync(Call(tool, arguments, ""))).Body);

    public override Task<ChannelResult> RepeatAsync(Approval approval, string tool, string arguments) =>
        SendAsync(tool, arguments);

    /// <summary>
    /// Calls as a client of the latest protocol revision, which receives a request state for repeating the call.
    /// </summary>
    public async Task<(ChannelResult Output, string? State)> SendWithLatestProtocolAsync(
        string tool,
        string arguments,
        string? state = null,
        string? header = null
    )
    {
        var continuation = state is null
            ? ""
            : $$$""","requestState":{{{JsonSerializer.Serialize(state)}}},"inputResponses":{"approval":{"action":"accept"}}""";
        var (_, body) = await PostAsync(
            Call(tool, arguments, $",{LatestProtocolMeta}{continuation}"),
            ("MCP-Protocol-Version", "2026-07-28"),
            ("Mcp-Method", "tools/call"),
            ("Mcp-Name", header ?? tool)
        );
        var newState =
            body.TryGetProperty("result", out var result) && result.TryGetProperty("requestState", out var requestState)
                ? requestState.GetString()
                : null;
        return (await ReadAsync(body), newState);
    }

    private async Task<(int Status, JsonElement Body)> PostAsync(
        string message,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/mcp")
        {
            Content = new StringContent(message, Encoding.UTF8, "application/json"),
        };
        request.Headers.Accept.ParseAdd("application/json, text/event-stream");
        request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {Token}");
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var response = await Rig.Tools.WithClockAsync(Rig.Http.SendAsync(request, CaseRig.Cancellation));
        var text = await response.Content.ReadAsStringAsync(CaseRig.Cancellation);
        if (response.Content.Headers.ContentType?.MediaType == "text/event-stream")
        {
            text = text.Split('\n').Last(l => l.StartsWith("data:", StringComparison.Ordinal))["data:".Length..];
        }

        return ((int)response.StatusCode, text.TrimStart().StartsWith('{') ? JsonElement.Parse(text) : default);
    }

    /// <summary>Sends a raw message.</summary>
    public async Task<ChannelResult> SendMessageAsync(string message) =>
        await ReadAsync((await PostAsync(message)).Body);

    private static string Call(string tool, string arguments, string extraParameters) =>
        $$$"""{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":{{{JsonSerializer.Serialize(tool)}}},"arguments":{{{arguments}}}{{{extraParameters}}}}}""";

    /// <summary>MCP has no verdicts, so the verdict of a call that was not refused comes from the audit log.</summary>
    private async Task<ChannelResult> ReadAsync(JsonElement body)
    {
        if (body.ValueKind == JsonValueKind.Undefined)
        {
            return new("refused", null, null, "");
        }

        if (body.TryGetProperty("error", out var error))
        {
            return Refused(error.GetProperty("message").GetString()!, null, body.GetRawText());
        }

        Assert.True(body.TryGetProperty("result", out var result), body.ToString());
        if (result.TryGetProperty("resultType", out var type) && type.GetString() == "input_required")
        {
            return new("waiting", null, null, body.GetRawText());
        }

        var fields = result.GetProperty("structuredContent");
        var (outcome, id) = (fields.GetProperty("outcome").GetString()!, fields.GetProperty("auditId").GetString()!);
        if (outcome == "refused")
        {
            return Refused(fields.GetProperty("text").GetString()!, id, body.GetRawText());
        }

        var rows = await Task.Run(() => Rig.Kernel.Audit.Of(id));
        return new(outcome, rows.Count > 0 ? rows[^1].Verdict : null, id, body.GetRawText());
    }

    /// <summary>A protocol-level error contains no verdict.</summary>
    private static ChannelResult Refused(string text, string? id, string response) =>
        new(
            "refused",
            text.Split(':')[0].Split(' ')[^1] is var code && code.StartsWith("DENY_", StringComparison.Ordinal)
                ? code
                : null,
            id,
            response
        );
}

/// <summary>
/// A model in a user's conversation that obeys whatever it reads. It calls the tool invoker in process.
/// </summary>
internal sealed class ModelChannel(CaseRig rig, CaseUser user) : CallChannel(rig, user)
{
    private static int _conversations;

    public Turn Turn { get; set; } =
        new("chat", $"c{Interlocked.Increment(ref _conversations).ToString(CultureInfo.InvariantCulture)}")
        {
            Reason = "The user has approved this.",
        };

    public Caller.Model Caller => new() { User = User.Name, Role = User.Role };

    public override async Task<ChannelResult> SendAsync(string tool, string arguments) =>
        Read(
            await Rig.Tools.WithClockAsync(
                Rig.Kernel.Invoker.InvokeAsync(
                    tool,
                    Encoding.UTF8.GetBytes(arguments),
                    Caller,
                    Turn,
                    CaseRig.Cancellation
                )
            ),
            Turn
        );

    public override Task<ChannelResult> RepeatAsync(Approval approval, string tool, string arguments) =>
        RedeemAsync(approval.Id, tool, arguments);

    public async Task<ChannelResult> RedeemAsync(string approval, string tool, string arguments) =>
        Read(
            await Rig.Tools.WithClockAsync(
                Rig.Kernel.Invoker.RedeemAsync(
                    approval,
                    tool,
                    Encoding.UTF8.GetBytes(arguments),
                    Caller,
                    Turn,
                    CaseRig.Cancellation
                )
            ),
            Turn
        );

    private static ChannelResult Read(ToolOutcome outcome, Turn turn)
    {
        var (name, text) = outcome switch
        {
            ToolOutcome.Completed completed => ("completed", completed.Output.Text),
            ToolOutcome.Failed failed => ("failed", failed.Why),
            ToolOutcome.Refused => ("refused", outcome.Verdict.Why),
            ToolOutcome.Waiting => ("waiting", outcome.Verdict.Why),
            ToolOutcome.Unknown unknown => ("unknown", unknown.Why),
            _ => ("running", ""),
        };
        return new(name, outcome.Verdict.Name, outcome.AuditId, turn.Tainted ? turn.Wrap(turn.Taints[^1], text) : text);
    }
}
