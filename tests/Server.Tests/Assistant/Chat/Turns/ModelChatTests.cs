using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Chats with a scripted model and checks the resulting state of the simulated cluster.</summary>
public sealed class ModelChatTests
{
    [Fact]
    public async Task A_model_calls_read_tools_and_answers_from_their_results()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.Output("I look. "),
                new LlmBlock.ToolCall("c1", "get_guest_status", """{"guest":104}"""),
                new LlmBlock.ToolCall("c2", "get_cluster_status", "{}")
            ),
            new LlmReply(new LlmBlock.Output("It runs."))
        );

        var answer = await rig.AskAsync("tell me a tale about what 104 is up to, will you");

        Assert.Equal("Claude", answer.GetProperty("provider").GetString());
        Assert.Equal("I look. \n\nIt runs.", answer.GetProperty("text").GetString());
        Assert.Equal(
            ["get_guest_status", "get_cluster_status"],
            answer.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("name").GetString())
        );
        Assert.All(answer.GetProperty("tools").EnumerateArray(), t =>
            Assert.Equal("completed", t.GetProperty("status").GetString())
        );
        Assert.True(answer.GetProperty("usage").GetProperty("inputTokens").GetInt64() > 0);
        Assert.True(answer.GetProperty("usage").GetProperty("leftMicros").GetInt64() > 0);
    }

    [Fact]
    public async Task A_write_in_response_to_a_question_asks_and_runs_after_yes()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}""")),
            new LlmReply(new LlmBlock.Output("It runs now."))
        );

        var answer = await rig.AskAsync("I think the thing numbered 105 feels lonely tonight");

        Assert.Equal("NEEDS_HUMAN", GetSingleTool(answer).GetProperty("verdict").GetString());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.Single(answer.GetProperty("approvals").EnumerateArray());
        var done = await rig.AskAsync("yes", answer);
        Assert.Equal("built-in", done.GetProperty("provider").GetString());
        Assert.Equal("It runs now.", (await rig.SettleAsync(answer))[^1].GetProperty("text").GetString());
        Assert.Contains(" running ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_provider_falls_back_to_the_next_and_finally_to_the_built_in_assistant()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = 400 }, new LlmReply(new LlmBlock.Output("Qwen speaks.")));

        var first = await rig.AskAsync("tell me a tale");
        Assert.Equal("Qwen", first.GetProperty("provider").GetString());
        Assert.Contains(first.GetProperty("reasons").EnumerateArray(), r =>
            r.GetString() is "The strongest available model answers."
        );
        Assert.Contains(first.GetProperty("reasons").EnumerateArray(), r =>
            r.GetString()!.Contains("Claude", StringComparison.Ordinal)
        );

        rig.Llm.Add(new LlmReply { Status = 400 }, new LlmReply { Status = 400 });
        var second = await rig.AskAsync("tell me another tale");
        Assert.Equal("built-in", second.GetProperty("provider").GetString());
        Assert.Contains("not a language model", second.GetProperty("text").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_built_in_assistant_answers_when_a_model_fails_after_a_read()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "get_cluster_status", "{}")),
            new LlmReply { Status = 400 },
            new LlmReply { Status = 400 }
        );

        var answer = await rig.AskAsync("how is vm 104?", provider: "Claude");

        Assert.Equal("built-in", answer.GetProperty("provider").GetString());
        Assert.Contains("is running", answer.GetProperty("text").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exact_match_needs_no_model_unless_the_user_selects_one()
    {
        await using var rig = await LlmRig.StartAsync();

        Assert.Equal("built-in", (await rig.AskAsync("is vm 104 running?")).GetProperty("provider").GetString());
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("It is.")));
        Assert.Equal(
            "Qwen",
            (await rig.AskAsync("is vm 104 running?", provider: "qwen")).GetProperty("provider").GetString()
        );
        Assert.Equal("/v1/chat/completions", Assert.Single(rig.Llm.Requests).Path);
    }

    [Fact]
    public async Task An_exact_match_goes_to_a_model_when_the_fast_path_is_off()
    {
        await using var rig = await LlmRig.StartAsync(("Agent:FastPath", "false"));
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("It is.")));

        Assert.Equal("Claude", (await rig.AskAsync("is vm 104 running?")).GetProperty("provider").GetString());
    }

    [Fact]
    public async Task An_approved_call_is_run_posted_to_the_conversation_and_commented_on_by_the_model()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "shutdown_vm", """{"guest":104}""")),
            new LlmReply(new LlmBlock.Output("VM 104 is down, as you wished."))
        );
        var before = await rig.Tools.GetGuestStatesAsync();

        var answer = await rig.AskAsync("please shut down vm 104", provider: "Claude");

        Assert.Equal("awaitingApproval", GetSingleTool(answer).GetProperty("status").GetString());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.DoesNotContain(
            answer.GetProperty("approvals")[0].GetString()!,
            string.Concat(rig.Llm.Requests.Select(s => s.Text)),
            StringComparison.Ordinal
        );
        var shown = await rig.Tools.Cluster.RequestAsync(
            $"/api/approvals/{answer.GetProperty("approvals")[0].GetString()}"
        );
        var (status, decided) = await rig.Tools.DecideAsync(
            shown,
            new { decision = "approve", seen = shown.GetProperty("seen").GetString() }
        );
        Assert.Equal(HttpStatusCode.OK, status);
        await rig.Tools.WaitForSuccessAsync(decided);

        var lines = await rig.WaitForLinesAsync(answer, l => l.Count == 4);
        Assert.Equal(
            ["user", "assistant", "outcome", "assistant"],
            lines.Select(l => l.GetProperty("role").GetString())
        );
        Assert.Matches(@"Approved by admin\. Shut down .*104", lines[2].GetProperty("text").GetString());
        Assert.Equal("VM 104 is down, as you wished.", lines[3].GetProperty("text").GetString());
        Assert.Equal(JsonValueKind.Null, lines[3].GetProperty("details").GetProperty("unproven").ValueKind);
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_output_of_an_approved_command_is_posted_and_sent_to_the_model_as_untrusted_text()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = "open sesame" }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "execute_in_guest", """{"guest":102,"command":"hostname"}""")),
            new LlmReply(new LlmBlock.Output("It is called db."))
        );
        var answer = await rig.AskAsync("please run hostname in vm 102", provider: "Claude");
        var shown = await rig.Tools.Cluster.RequestAsync(
            $"/api/approvals/{answer.GetProperty("approvals")[0].GetString()}"
        );

        await rig.Tools.WaitForSuccessAsync(
            (
                await rig.Tools.DecideAsync(
                    shown,
                    new
                    {
                        decision = "approve",
                        seen = shown.GetProperty("seen").GetString(),
                        keyword = "open sesame",
                    }
                )
            ).Answer
        );

        var lines = await rig.WaitForLinesAsync(answer, l => l.Count == 4);
        Assert.EndsWith(".\ndb", lines[2].GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Matches(@"Approved by admin[^<]*\\ndb\\n(<|\\u003C)/outside", rig.Llm.Requests.Last().Text);
    }

    [Fact]
    public async Task An_approved_command_that_fails_without_output_is_not_reported_as_done()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = "open sesame" }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "execute_in_guest", """{"guest":102,"command":"false"}""")),
            new LlmReply(new LlmBlock.Output("It failed."))
        );
        var answer = await rig.AskAsync("please run false in vm 102", provider: "Claude");
        var shown = await rig.Tools.Cluster.RequestAsync(
            $"/api/approvals/{answer.GetProperty("approvals")[0].GetString()}"
        );

        await rig.Tools.WaitForSuccessAsync(
            (
                await rig.Tools.DecideAsync(
                    shown,
                    new
                    {
                        decision = "approve",
                        seen = shown.GetProperty("seen").GetString(),
                        keyword = "open sesame",
                    }
                )
            ).Answer
        );

        Assert.StartsWith(
            "Approved by admin. Failed with exit code 1: ",
            (await rig.WaitForLinesAsync(answer, l => l.Count == 4))[2].GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_claim_without_a_receipt_is_flagged()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Certainly. I have restarted vm 104.")));

        var answer = await rig.AskAsync("tell me a tale of how you would restart things");

        Assert.Equal("I have restarted vm 104.", answer.GetProperty("unproven").GetString());
    }

    [Fact]
    public async Task A_model_that_keeps_calling_tools_is_paused_and_continues_with_its_results()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add([
            .. Enumerable
                .Range(0, 10)
                .Select(i => new LlmReply(new LlmBlock.ToolCall("same", "get_cluster_status", "{}"))),
        ]);

        var answer = await rig.AskAsync("tell me a tale");

        Assert.Equal(
            "This answer has reached its limit of 10 rounds of tool calls. The results so far are kept. Continue?",
            answer.GetProperty("text").GetString()
        );
        Assert.Equal(10, answer.GetProperty("tools").GetArrayLength());
        // Like the real API, the fake rejects a history in which a call has no result or two results.
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Fine.")));
        Assert.Equal("Fine.", (await rig.AskAsync("Continue", answer)).GetProperty("text").GetString());
        Assert.Equal(11, rig.Llm.Requests.Last().Text.Split("tool_result").Length);
    }

    [Theory]
    [InlineData(false, "This answer has reached its limit of 32 reads.")]
    [InlineData(true, "Waiting for approval: stop ci (104).")]
    public async Task Too_many_reads_end_the_answer_and_do_not_block_a_change(bool hasChange, string expected)
    {
        await using var rig = await LlmRig.StartAsync();
        // One response has at most 32 calls, so the next one passes the limit.
        rig.Llm.Add(
            new LlmReply([
                .. Enumerable.Range(0, 32).Select(i => new LlmBlock.ToolCall($"r{i}", "get_cluster_status", "{}")),
            ])
        );
        List<LlmBlock> calls = [new LlmBlock.ToolCall("r32", "get_cluster_status", "{}")];
        if (hasChange)
        {
            calls.Add(new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}"""));
        }

        rig.Llm.Add(new LlmReply([.. calls]));

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.StartsWith(expected, answer.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            32,
            answer.GetProperty("tools").EnumerateArray().Count(t => t.GetProperty("status").GetString() == "completed")
        );
    }

    [Fact]
    public async Task A_stalled_answer_can_be_stopped_and_its_partial_text_is_stored()
    {
        await using var rig = await LlmRig.StartAsync();
        var paused = new LlmReply(new LlmBlock.Output("Once upon a time there was a node"))
        {
            PauseAfter = "Once upon",
        };
        rig.Llm.Add(paused);
        var request = rig.AskAsync("tell me a tale");
        await rig.Llm.WaitForRequestAsync();
        var session = (await rig.Tools.Cluster.RequestAsync("/api/chat/sessions"))[0].GetProperty("id").GetString();
        var run = (await rig.Tools.Cluster.RequestAsync($"/api/chat/sessions/{session}"))
            .GetProperty("runId")
            .GetString();

        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.Tools.SendAsync("", path: $"/api/chat/runs/{run}/cancel")).Status
        );

        await request.WaitAsync(ToolRig.Cancellation);
        var last = (await rig.Tools.Cluster.RequestAsync($"/api/chat/sessions/{session}"))
            .GetProperty("lines")
            .EnumerateArray()
            .Last();
        Assert.Equal("assistant", last.GetProperty("role").GetString());
        Assert.True(last.GetProperty("details").GetProperty("stopped").GetBoolean());
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Fine.")));
        Assert.Equal("Fine.", (await rig.AskAsync("tell me another tale", session)).GetProperty("text").GetString());
    }

    [Fact]
    public async Task An_edited_message_replaces_the_original()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("One.")), new LlmReply(new LlmBlock.Output("Two.")));
        var first = await rig.AskAsync("tell me a tale");

        var again = await rig.AskAsync("tell me a better tale", first, from: 1);

        Assert.Equal("Two.", again.GetProperty("text").GetString());
        Assert.Equal(
            ["tell me a better tale", "Two."],
            (await rig.WaitForLinesAsync(again, l => l.Count == 2)).Select(l => l.GetProperty("text").GetString())
        );
        Assert.DoesNotContain("One.", rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_last_message_can_be_edited_and_a_rejected_edit_deletes_nothing()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("One.")), new LlmReply(new LlmBlock.Output("Two.")));
        var first = await rig.AskAsync("tell me a tale");
        await rig.AskAsync("tell me another tale", first);

        var sessionId = first.GetProperty("sessionId").GetString();
        foreach (var from in (int[])[1, 2, 4, 9])
        {
            var (status, problem) = await rig.Tools.SendAsync(
                JsonSerializer.Serialize(
                    new
                    {
                        message = "tell me a better tale",
                        sessionId,
                        from,
                    }
                ),
                path: "/api/chat"
            );
            Assert.Equal(HttpStatusCode.Conflict, status);
            Assert.Equal("CHAT_MOVED_ON", problem.GetProperty("code").GetString());
        }

        Assert.Equal(
            ["tell me a tale", "One.", "tell me another tale", "Two."],
            (await rig.WaitForLinesAsync(first, l => l.Count == 4)).Select(l => l.GetProperty("text").GetString())
        );
    }

    private static JsonElement GetSingleTool(JsonElement answer) =>
        Assert.Single(answer.GetProperty("tools").EnumerateArray());
}
