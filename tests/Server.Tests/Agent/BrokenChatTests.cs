using System.Net;
using System.Text.Json;
using Jarvis.Server.Agent;
using Jarvis.Server.Gate;
using Jarvis.Server.Tests.Cluster;
using Jarvis.Server.Tests.Tools;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Agent;

/// <summary>Answers that did not come to their end, and what is told of them and of their calls.</summary>
public sealed class BrokenChatTests
{
    private const string Claim = "I have restarted vm 104.";

    [Fact]
    public async Task A_write_outlives_the_answer_that_was_stopped_and_its_end_is_told()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new Reply(
                new Block.Call("c1", "start_vm", """{"guest":105}"""),
                new Block.Call("c2", "create_snapshot", """{"guest":104,"name":"later"}""")
            ),
            new Reply(new Block.Say("So it runs."))
        );
        // Without a clock that runs, no task of the cluster ends.
        var asking = rig.Tools.Cluster.AskAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "please start vm 105", provider = "Claude" }
        );
        await BeginsAsync(rig.Tools.Cluster);
        var session = (await rig.Tools.Cluster.AskAsync("/api/chat/sessions"))[0].GetProperty("id").GetString();
        var run = (await rig.Tools.Cluster.AskAsync($"/api/chat/sessions/{session}")).GetProperty("runId").GetString();

        using (var cancelled = await rig.Tools.Cluster.AskAsync(HttpMethod.Post, $"/api/chat/runs/{run}/cancel"))
        {
            Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
        }

        using var answer = await asking.WaitAsync(TestTimeout.Hang, ToolRig.Stop);
        var asked = JsonElement.Parse(await answer.Content.ReadAsStringAsync(ToolRig.Stop));
        var lines = await rig.LinesAsync(asked, l => l.Count == 4);
        Assert.Equal(
            ["running", "refused"],
            lines[1].GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("status").GetString())
        );
        Assert.True(lines[1].GetProperty("details").GetProperty("stopped").GetBoolean());
        Assert.Equal("Done: start spare (105).", lines[2].GetProperty("text").GetString());
        // Whoever goes on knows of both calls, and repeats neither.
        var told = rig.Llm.Seen.Last().Text;
        Assert.Contains("It may run on", told, StringComparison.Ordinal);
        Assert.Contains("It was not run.", told, StringComparison.Ordinal);
        var world = await rig.Tools.WorldAsync();
        Assert.Contains(" running ", world[105], StringComparison.Ordinal);
        Assert.DoesNotContain("later", world[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_error_of_the_server_is_kept_as_that_and_not_as_the_operators_wish()
    {
        var llm = await FakeLlm.StartAsync();
        var cluster = await ClusterRig.StartAsync([1], await LlmRig.SettingsAsync(llm), b =>
            b.Services.Replace(
                ServiceDescriptor.Singleton(
                    new ChatPeople(
                        static p => Jarvis.Server.Auth.CurrentUser.From(p) is { } user ? People.ModelOf(user) : null,
                        static (_, _) => throw new InvalidOperationException("scripted")
                    )
                )
            )
        );
        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = cluster },
            Llm = llm,
        };
        llm.Add(new Reply(new Block.Call("c1", "get_cluster_status", "{}")));

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal("INTERNAL", answer.GetProperty("error").GetString());
        var kept = (await rig.LinesAsync(answer, l => l.Count == 2))[1];
        Assert.Equal("INTERNAL", kept.GetProperty("details").GetProperty("error").GetString());
        Assert.False(kept.GetProperty("details").GetProperty("stopped").GetBoolean());
        Assert.Contains("failed within the server", kept.GetProperty("text").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("max_tokens", "length")]
    [InlineData("refusal", "withheld")]
    [InlineData("end_turn", null)]
    public async Task An_answer_that_was_cut_short_says_so(string stop, string? cut)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new Reply(new Block.Say("Once upon a time there was a")) { Stop = stop });

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal(cut, answer.GetProperty("cut").GetString());
        Assert.Equal(
            cut,
            (await rig.LinesAsync(answer, l => l.Count == 2))[1].GetProperty("details").GetProperty("cut").GetString()
        );
    }

    [Theory]
    [InlineData("lost")]
    [InlineData("cut in a call")]
    [InlineData("ended without a model")]
    public async Task A_claim_without_a_receipt_is_marked_in_an_answer_that_failed(string how)
    {
        await using var rig = await LlmRig.StartAsync();
        var claims = new Reply(new Block.Say($"{Claim} Now I look."), new Block.Call("c1", "get_cluster_status", "{}"));
        rig.Llm.Add(
            how switch
            {
                "lost" => claims with
                {
                    CutAt = LlmWire.Bytes(claims, anthropic: true, "m").AsSpan().IndexOf("tool_use"u8),
                    EndsCleanly = true,
                },
                "cut in a call" => claims with { Stop = "max_tokens" },
                _ => claims,
            }
        );

        var answer = await rig.AskAsync("tell me a tale", provider: "Claude");

        Assert.Equal(how is "ended without a model", answer.GetProperty("error").GetString() is null);
        Assert.Equal(Claim, answer.GetProperty("unproven").GetString());
        Assert.Equal(
            Claim,
            (await rig.LinesAsync(answer, l => l.Count == 2))[1]
                .GetProperty("details")
                .GetProperty("unproven")
                .GetString()
        );
    }

    [Fact]
    public async Task A_claim_without_a_receipt_is_marked_in_an_answer_that_was_stopped()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new Reply(new Block.Say($"{Claim} And"), new Block.Say("so on")) { PauseAfter = "so on" });
        var asking = rig.Tools.Cluster.AskAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "tell me a tale", provider = "Claude" }
        );
        await rig.Llm.NextAsync();
        var said = "";
        await foreach (
            var told in rig
                .Tools.Cluster.Server.Services.GetRequiredService<ChatRuns>()
                .Find((await rig.RunAsync())!, "admin")!
                .ReadAsync(0, ToolRig.Stop)
        )
        {
            if ((said += (told.Happened as TurnEvent.Token)?.Text).Contains(Claim, StringComparison.Ordinal))
            {
                break;
            }
        }

        var answer = await rig.StopAsync(asking);

        Assert.Equal(Claim, answer.GetProperty("unproven").GetString());
        var kept = (await rig.LinesAsync(answer, l => l.Count == 2))[1].GetProperty("details");
        Assert.Equal(
            (true, Claim),
            (kept.GetProperty("stopped").GetBoolean(), kept.GetProperty("unproven").GetString())
        );
    }

    [Fact]
    public async Task What_was_open_when_the_server_ended_is_told_by_the_next_one()
    {
        using var folder = new TestFolder();
        await using var llm = await FakeLlm.StartAsync();
        (string, string)[] settings = [.. await LlmRig.SettingsAsync(llm), ("Data:Folder", folder.File("data"))];
        llm.Add(
            new Reply(
                new Block.Call("c1", "shutdown_vm", """{"guest":104}"""),
                new Block.Call("c2", "start_vm", """{"guest":105}""")
            )
        );
        await using (var before = await ClusterRig.StartAsync([1], settings))
        {
            _ = before
                .AskAsync(HttpMethod.Post, "/api/chat", new { message = "please start vm 105", provider = "Claude" })
                .ContinueWith(static t => t.Exception, TaskScheduler.Default);
            await BeginsAsync(before);
        }

        llm.Model = static _ => new Reply(new Block.Say("I see."));
        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = await ClusterRig.StartAsync([1], settings) },
            Llm = llm,
        };
        var session = JsonElement.Parse(
            $$"""{"sessionId":"{{(await rig.Tools.Cluster.AskAsync("/api/chat/sessions"))[0].GetProperty("id").GetString()}}"}"""
        );
        var lines = await rig.LinesAsync(session, l =>
        {
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            return l.Count(IsOutcome) == 2;
        });

        Assert.Equal("serverStopped", lines[1].GetProperty("details").GetProperty("cut").GetString());
        Assert.Single(lines, l =>
            IsOutcome(l)
            && l.GetProperty("text").GetString()!.StartsWith("Nobody decided in time", StringComparison.Ordinal)
        );
        Assert.Single(lines, l =>
            IsOutcome(l) && l.GetProperty("text").GetString()!.Contains(": start ", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Whoever_loses_their_role_while_an_answer_is_given_changes_nothing_by_it(bool removed)
    {
        await using var rig = await LlmRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        await server.AddAccountAsync("ben", Jarvis.Server.Auth.Role.Operator, "some password");
        var ben = await server.SignInAsync("ben", "some password");
        var paused = new Reply(
            new Block.Say("I begin with it now."),
            new Block.Call("c1", "start_vm", """{"guest":105}""")
        )
        {
            PauseAfter = "I begin",
        };
        rig.Llm.Add(paused, new Reply(new Block.Say("It was refused.")));
        var before = await rig.Tools.WorldAsync();
        var asking = rig.Tools.SendAsync(
            """{"message":"please start vm 105","provider":"Claude"}""",
            ben.Access,
            "/api/chat"
        );
        await rig.Llm.NextAsync();

        var (changed, _) = await rig.Tools.SendAsync(
            removed ? "" : """{"role":"viewer"}""",
            path: "/api/users/ben",
            method: removed ? HttpMethod.Delete : HttpMethod.Patch
        );
        Assert.True((int)changed < 300, $"{changed}");
        paused.Go.SetResult();

        var (status, answer) = await asking;
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            "DENY_ROLE",
            Assert.Single(answer.GetProperty("tools").EnumerateArray()).GetProperty("verdict").GetString()
        );
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    private static bool IsOutcome(JsonElement line) => line.GetProperty("role").GetString() == "outcome";

    internal static async Task BeginsAsync(ClusterRig rig)
    {
        for (var i = 0; (await rig.AskAsync("/api/tools/runs")).GetArrayLength() == 0; i++)
        {
            Assert.True(i < 400, "Nothing was begun.");
            await Task.Delay(TimeSpan.FromMilliseconds(25), TimeProvider.System, ToolRig.Stop);
        }
    }
}
