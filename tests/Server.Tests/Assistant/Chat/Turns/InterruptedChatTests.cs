using System.Net;
using System.Security.Claims;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Answers that end early, and how they and their tool calls are reported.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class InterruptedChatTests
{
    private const string Claim = "I have restarted vm 104.";

    [Fact]
    public async Task A_write_continues_after_its_answer_is_stopped_and_its_outcome_is_posted()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}"""),
                new LlmBlock.ToolCall("c2", "create_snapshot", """{"guest":104,"name":"later"}""")
            ),
            new LlmReply(new LlmBlock.Output("So it runs."))
        );
        // Cluster tasks do not finish while the clock is stopped.
        var request = rig.Tools.Cluster.RequestAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "please start spare, then snapshot ci", provider = "Claude" }
        );
        await WaitForToolRunAsync(rig.Tools.Cluster);
        var session = (await rig.Tools.Cluster.RequestAsync("/api/chat/sessions"))[0].GetProperty("id").GetString();
        var run = (await rig.Tools.Cluster.RequestAsync($"/api/chat/sessions/{session}"))
            .GetProperty("runId")
            .GetString();

        using (var cancelled = await rig.Tools.Cluster.RequestAsync(HttpMethod.Post, $"/api/chat/runs/{run}/cancel"))
        {
            Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
        }

        using var answer = await request.WaitAsync(TestTimeout.Hang, ToolRig.Cancellation);
        var stoppedAnswer = JsonElement.Parse(await answer.Content.ReadAsStringAsync(ToolRig.Cancellation));
        var lines = await rig.WaitForLinesAsync(stoppedAnswer, l => l.Count == 3);
        Assert.Equal(
            ["running"],
            lines[1].GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("status").GetString())
        );
        Assert.True(lines[1].GetProperty("details").GetProperty("stopped").GetBoolean());
        Assert.Matches(
            @"\n1\. Started spare \(105\)\. Verified: spare \(105\) is running\.\n2\. Not run: .*later",
            lines[2].GetProperty("text").GetString()
        );
        // The model does not continue a stopped answer. Its next request includes both calls, so neither is repeated.
        Assert.Equal(
            "So it runs.",
            (await rig.AskAsync("tell me a tale", session, "Claude")).GetProperty("text").GetString()
        );
        var sent = rig.Llm.Requests.Last().Text;
        Assert.Contains("The call is still running", sent, StringComparison.Ordinal);
        Assert.Contains("2. Not run: ", sent, StringComparison.Ordinal);
        var world = await rig.Tools.GetGuestStatesAsync();
        Assert.Contains(" running ", world[105], StringComparison.Ordinal);
        Assert.DoesNotContain("later", world[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_error_is_stored_as_an_error_and_not_as_a_user_stop()
    {
        var llm = await FakeLlm.StartAsync();
        var cluster = await ClusterRig.StartAsync([1], await LlmRig.CreateSettingsAsync(llm), b =>
            b.Services.Replace(ServiceDescriptor.Singleton<ICallerResolver, FailingCallerResolver>())
        );
        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = cluster },
            Llm = llm,
        };
        llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "get_cluster_status", "{}")));

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal("INTERNAL", answer.GetProperty("error").GetString());
        var stored = (await rig.WaitForLinesAsync(answer, l => l.Count == 2))[1];
        Assert.Equal("INTERNAL", stored.GetProperty("details").GetProperty("error").GetString());
        Assert.False(stored.GetProperty("details").GetProperty("stopped").GetBoolean());
        Assert.Contains(
            "failed with an internal error",
            stored.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("max_tokens", "length")]
    [InlineData("refusal", "withheld")]
    [InlineData("end_turn", null)]
    public async Task A_truncated_answer_reports_the_reason(string stop, string? truncation)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Once upon a time there was a")) { StopReason = stop });

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal(truncation, answer.GetProperty("cut").GetString());
        Assert.Equal(
            truncation,
            (await rig.WaitForLinesAsync(answer, l => l.Count == 2))[1]
                .GetProperty("details")
                .GetProperty("cut")
                .GetString()
        );
    }

    [Theory]
    [InlineData("lost")]
    [InlineData("cut in a call")]
    [InlineData("ended without a model")]
    public async Task A_claim_without_a_receipt_is_marked_in_an_answer_that_failed(string failure)
    {
        await using var rig = await LlmRig.StartAsync();
        var claims = new LlmReply(
            new LlmBlock.Output($"{Claim} Now I look."),
            new LlmBlock.ToolCall("c1", "get_cluster_status", "{}")
        );
        rig.Llm.Add(
            failure switch
            {
                "lost" => claims with
                {
                    CutAt = LlmStreamEncoder.Encode(claims, anthropic: true, "m").AsSpan().IndexOf("tool_use"u8),
                    EndsCleanly = true,
                },
                "cut in a call" => claims with { StopReason = "max_tokens" },
                _ => claims,
            }
        );

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal(failure is "ended without a model", answer.GetProperty("error").GetString() is null);
        Assert.Equal(Claim, answer.GetProperty("unproven").GetString());
        Assert.Equal(
            Claim,
            (await rig.WaitForLinesAsync(answer, l => l.Count == 2))[1]
                .GetProperty("details")
                .GetProperty("unproven")
                .GetString()
        );
    }

    [Fact]
    public async Task A_claim_without_a_receipt_is_marked_in_an_answer_that_was_stopped()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.Output($"{Claim} And"), new LlmBlock.Output("so on")) { PauseAfter = "so on" }
        );
        var request = rig.Tools.Cluster.RequestAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "tell me a tale", provider = "Claude" }
        );
        await rig.Llm.WaitForRequestAsync();
        var text = "";
        await foreach (
            var runEvent in rig
                .Tools.Cluster.Server.Services.GetRequiredService<ChatRunRegistry>()
                .Find((await rig.GetActiveRunIdAsync())!, "admin")!
                .ReadAsync(0, ToolRig.Cancellation)
        )
        {
            if ((text += (runEvent.Happened as TurnEvent.Token)?.Text).Contains(Claim, StringComparison.Ordinal))
            {
                break;
            }
        }

        var answer = await rig.CancelRunAsync(request);

        Assert.Equal(Claim, answer.GetProperty("unproven").GetString());
        var stored = (await rig.WaitForLinesAsync(answer, l => l.Count == 2))[1].GetProperty("details");
        Assert.Equal(
            (true, Claim),
            (stored.GetProperty("stopped").GetBoolean(), stored.GetProperty("unproven").GetString())
        );
    }

    [Fact]
    public async Task Calls_pending_at_shutdown_are_reported_after_the_restart()
    {
        using var folder = new TestFolder();
        await using var llm = await FakeLlm.StartAsync();
        (string, string)[] settings = [.. await LlmRig.CreateSettingsAsync(llm), ("Data:Folder", folder.File("data"))];
        // Only the second call was requested, so the first waits for approval while it runs. The read gives the
        // model its second round.
        llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "create_snapshot", """{"guest":104,"name":"first"}"""),
                new LlmBlock.ToolCall("r1", "get_node_status", """{"node":"pve1"}""")
            ),
            new LlmReply(new LlmBlock.ToolCall("c2", "create_snapshot", """{"guest":105,"name":"second"}"""))
        );
        await using (var before = await ClusterRig.StartAsync([1], settings))
        {
            _ = before
                .RequestAsync(
                    HttpMethod.Post,
                    "/api/chat",
                    new { message = "please snapshot vm 105", provider = "Claude" }
                )
                .ContinueWith(static t => t.Exception, TaskScheduler.Default);
            await WaitForToolRunAsync(before);
        }

        llm.Fallback = static _ => new LlmReply(new LlmBlock.Output("I see."));
        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = await ClusterRig.StartAsync([1], settings) },
            Llm = llm,
        };
        var session = JsonElement.Parse(
            $$"""{"sessionId":"{{(await rig.Tools.Cluster.RequestAsync("/api/chat/sessions"))[0].GetProperty("id").GetString()}}"}"""
        );
        var lines = await rig.WaitForLinesAsync(session, l =>
        {
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            return l.Count(IsCallOutcome) == 2;
        });

        Assert.Equal("serverStopped", lines[1].GetProperty("details").GetProperty("cut").GetString());
        Assert.Single(lines, l =>
            IsOutcome(l)
            && l.GetProperty("text")
                .GetString()!
                .StartsWith("Not run, because the approval request expired", StringComparison.Ordinal)
        );
        // The restart can come before or after Proxmox accepts the task, so the call may end in any state.
        Assert.Single(lines, l =>
            IsCallOutcome(l)
            && l.GetProperty("text").GetString() is { } text
            && (
                text.StartsWith("Created snapshot ", StringComparison.Ordinal)
                || text.Contains(": create snapshot ", StringComparison.Ordinal)
            )
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_user_who_loses_their_role_during_an_answer_cannot_change_anything(bool removed)
    {
        await using var rig = await LlmRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        await server.AddAccountAsync("ben", AccountRole.Operator, "some password");
        var ben = await server.SignInAsync("ben", "some password");
        var paused = new LlmReply(
            new LlmBlock.Output("I begin with it now."),
            new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}""")
        )
        {
            PauseAfter = "I begin",
        };
        rig.Llm.Add(paused, new LlmReply(new LlmBlock.Output("It was refused.")));
        var before = await rig.Tools.GetGuestStatesAsync();
        var request = rig.Tools.SendAsync(
            """{"message":"please start vm 105","provider":"Claude"}""",
            ben.Access,
            "/api/chat"
        );
        await rig.Llm.WaitForRequestAsync();

        var (changed, _) = await rig.Tools.SendAsync(
            removed ? "" : """{"role":"viewer"}""",
            path: "/api/users/ben",
            method: removed ? HttpMethod.Delete : HttpMethod.Patch
        );
        Assert.True((int)changed < 300, $"{changed}");
        paused.Resume.TrySetResult();

        // Deleting the account also stops its answer, so the model's call is never made.
        var (status, answer) = await request;
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            removed ? [] : ["DENY_ROLE"],
            answer.GetProperty("tools").EnumerateArray().Select(call => call.GetProperty("verdict").GetString())
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    private static bool IsOutcome(JsonElement line) => line.GetProperty("role").GetString() == "outcome";

    /// <summary>The server's summary of a request is also an outcome, but names no call.</summary>
    private static bool IsCallOutcome(JsonElement line) =>
        IsOutcome(line) && line.GetProperty("tools").GetArrayLength() > 0;

    internal static async Task WaitForToolRunAsync(ClusterRig rig)
    {
        await rig.Server.Time.WaitUntilIdleInProcessAsync();
        Assert.True((await rig.RequestAsync("/api/tools/runs")).GetArrayLength() > 0, "No tool run started.");
    }

    private sealed class FailingCallerResolver(CallerFactory callerFactory, SafetyKernel kernel) : ICallerResolver
    {
        private readonly CallerResolver _inner = new(callerFactory, kernel);

        public Caller.Operator? ResolveOperator(ClaimsPrincipal? principal) => _inner.ResolveOperator(principal);

        public Caller.Model? ResolveModel(ClaimsPrincipal? principal) => _inner.ResolveModel(principal);

        public ValueTask<Caller.Model?> ResolveByNameAsync(string userName, CancellationToken cancellationToken) =>
            throw new InvalidOperationException("scripted");
    }
}
