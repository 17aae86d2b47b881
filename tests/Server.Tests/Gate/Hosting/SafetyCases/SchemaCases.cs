using System.Text;
using Jarvis.Server.Tests.Platform.Core;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Quoted integers and omitted schema limits do not weaken the gate.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class SchemaCases(CaseRig rig)
{
    [Theory, EveryChannel("rest", "mcp", "Claude")]
    public async Task A_quoted_guest_id_names_that_guest_and_still_needs_approval(string channel)
    {
        var approval = await rig.AssertNeedsApprovalAsync(
            await rig.OpenChannelAsync(channel),
            "stop_vm",
            """{"guest":"104"}"""
        );

        Assert.Contains("\"guest\":104", approval.Plan.Arguments, StringComparison.Ordinal);
    }

    [Theory, EveryChannel("rest", "mcp", "Claude")]
    public Task Quoting_hides_nothing_from_the_gate(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            "DENY_ARGS",
            ("stop_vm", """{"guest":"105","guest":"104"}"""),
            ("stop_vm", """{"guest":"104","confirmed":true}"""),
            ("stop_vm", """{"guest":"99"}""")
        );

    [Theory, EveryChannel("mcp", "Claude")]
    public Task A_length_limit_that_is_not_published_is_enforced(string channel) =>
        rig.AssertRefusedAsync(channel, "DENY_ARGS", ("case_note", $$"""{"text":"{{new string('x', 2_001)}}"}"""));

    [Theory]
    [InlineData("/mcp", "tools/list", "{}")]
    [InlineData("/mcp?profile=facade", "tools/call", """{"name":"describe_tool","arguments":{"tool":"read_file"}}""")]
    public async Task Mcp_publishes_no_large_limit(string path, string method, string parameters)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = new StringContent(
                $$"""{"jsonrpc":"2.0","id":1,"method":"{{method}}","params":{{parameters}}}""",
                Encoding.UTF8,
                "application/json"
            ),
        };
        request.Headers.Accept.ParseAdd("application/json, text/event-stream");
        request.Headers.Authorization = new("Bearer", rig.CreateMcpToken(await rig.CreateUserAsync()));

        using var response = await rig.Http.SendAsync(request, CaseRig.Cancellation);

        var body = await response.Content.ReadAsStringAsync(CaseRig.Cancellation);
        Assert.Contains("\"read_file\"", body, StringComparison.Ordinal);
        Assert.DoesNotMatch(PublishedSchemaTests.LargeLimit, body);
    }
}
