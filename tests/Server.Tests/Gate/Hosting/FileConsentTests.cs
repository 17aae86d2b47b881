using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Mcp;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>File content reaches a hosted model or an API key only after a user has agreed.</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class FileConsentTests
{
    private const string Site = "/etc/nginx/conf.d/shop.conf";
    private const string Content = "client_max_body_size";
    private const string Question = "is the upload limit of the shop big enough for our photos";

    private static object File => new { guest = 100, path = Site };

    private static object RaiseLimit =>
        new
        {
            guest = 100,
            title = "Raise the limit",
            files = new[] { GuestChangeSupport.Edit(Site, "1m", "9m") },
        };

    [Fact]
    public async Task A_hosted_model_waits_for_one_click_and_then_continues()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(Call("c1", "read_file", File), Say("It is 1 MB."));

        var answer = await rig.AskAsync(Question, provider: "Claude");

        Assert.Contains(
            $"Let Claude read the content of files, starting with {Site}.",
            $"{answer}",
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(Content, Assert.Single(rig.Llm.Requests).Text, StringComparison.Ordinal);

        await rig.DecideAsync(answer, "approve");
        Assert.Equal("It is 1 MB.", $"{(await rig.SettleAsync(answer))[^1].GetProperty("text")}");
        Assert.Contains(Content, rig.Llm.Requests.Last().Text, StringComparison.Ordinal);

        rig.Llm.Add(Call("c2", "read_file", File), Say("Still 1 MB."), Call("c3", "read_file", File));
        Assert.Equal(0, (await rig.AskAsync(Question, answer, "Claude")).GetProperty("approvals").GetArrayLength());
        Assert.Equal(1, (await rig.AskAsync(Question, provider: "Claude")).GetProperty("approvals").GetArrayLength());
    }

    [Fact]
    public async Task A_hosted_model_gets_nothing_that_a_local_model_has_read_or_quoted()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(Call("c1", "read_file", File), Say($"The file has {Content} 1m."));
        var answer = await rig.AskAsync(Question, provider: "Qwen");
        Assert.Contains(Content, rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
        rig.Llm.Requests.Clear();

        rig.Llm.Add(Call("c2", "read_more", new { handle = "c1", offset = 0 }), Say("I cannot see it."), Say("No."));
        await rig.AskAsync("what would you advise for that shop", answer, "Claude");
        await rig.AskAsync("and is there anything else to advise", answer, "Claude");

        Assert.All(rig.Llm.Requests, request => Assert.DoesNotContain(Content, request.Text, StringComparison.Ordinal));
        foreach (var part in (string[])[Question, FileHistoryFilter.Placeholder, "I cannot see it."])
        {
            Assert.Contains(part, rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
        }

        await rig.AllowFilesAsync();
        rig.Llm.Add(Say("Raise it."));
        await rig.AskAsync("what would you advise for that shop", answer, "Claude");
        Assert.Contains(Content, rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hosted_model_gets_no_output_of_a_command_that_the_built_in_assistant_has_run()
    {
        await using var rig = await LlmRig.StartAsync();
        var answer = await rig.AskAsync($"cat {Site} in web", provider: "built-in");
        Assert.Contains(Content, $"{answer}", StringComparison.Ordinal);

        rig.Llm.Add(Say("I cannot see it."));
        await rig.AskAsync(Question, answer, "Claude");

        Assert.DoesNotContain(Content, Assert.Single(rig.Llm.Requests).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_investigation_with_a_hosted_model_reads_no_file()
    {
        await using var rig = await LlmRig.StartAsync(("Investigation:Provider", "Claude"));
        rig.Llm.Add(Call("c1", "read_file", File));
        rig.Llm.Fallback = _ => Say("No cause.");

        var (_, started) = await rig.Tools.CallAsync("investigate", new { guest = 100 }, respondAsync: true);
        await rig.Tools.WaitForRunAsync(started, TimeSpan.FromMilliseconds(50));

        var sent = string.Concat(rig.Llm.Requests.Select(request => request.Text));
        Assert.Contains("A user must agree before Claude reads", sent, StringComparison.Ordinal);
        Assert.DoesNotContain(Content, sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_consent_of_a_model_ends_with_its_address_and_with_the_model()
    {
        await using var rig = await LlmRig.StartAsync();
        await SaveAsync(HttpMethod.Post, "/api/models", "one");
        await rig.AllowFilesAsync("Gateway");

        Assert.True(await SaveAsync(HttpMethod.Put, "/api/models/Gateway", "one"));
        Assert.False(await SaveAsync(HttpMethod.Put, "/api/models/Gateway", "two"));
        Assert.False(await SaveAsync(HttpMethod.Put, "/api/models/Gateway", "one"));

        await rig.AllowFilesAsync("Gateway");
        using var removed = await rig.Tools.Cluster.RequestAsync(HttpMethod.Delete, "/api/models/Gateway");
        Assert.False(await SaveAsync(HttpMethod.Post, "/api/models", "one"));

        async Task<bool> SaveAsync(HttpMethod method, string path, string folder)
        {
            var model = new
            {
                kind = "openAi",
                name = "Gateway",
                address = $"{new Uri(rig.Llm.Address, folder)}",
                model = "large",
                inputPerMillion = 1,
                outputPerMillion = 2,
                skipTest = true,
            };
            var (status, view) = await rig.Tools.SendAsync(JsonSerializer.Serialize(model), path: path, method: method);
            Assert.True((int)status < 300, $"{view}");
            var saved = view.GetProperty("models")
                .EnumerateArray()
                .Single(row => $"{row.GetProperty("name")}" is "Gateway");
            return saved.GetProperty("readsFiles").GetBoolean();
        }
    }

    [Fact]
    public async Task A_key_gets_no_file_content_on_any_route_until_it_is_allowed()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        var key = await AddKeyAsync(rig);
        (string Tool, object Arguments, bool IsDryRun)[] calls =
        [
            ("read_file", File, false),
            ("open_guest_file", File, false),
            (
                "search_files",
                new
                {
                    guest = 100,
                    path = "/etc",
                    text = "body_size",
                },
                false
            ),
            ("change_guest", RaiseLimit, true),
            ("change_guest", RaiseLimit, false),
        ];
        var setting = $"/api/keys/{(await rig.Cluster.RequestAsync("/api/keys"))[0].GetProperty("id")}/file-consent";

        using var byItself = await rig.Cluster.RequestAsync(HttpMethod.Put, setting, new { always = true }, key);
        Assert.False(byItself.IsSuccessStatusCode);
        await AssertContentAsync(expected: false);

        var request = (await rig.Cluster.RequestAsync("/api/approvals"))
            .EnumerateArray()
            .Single(approval => $"{approval.GetProperty("tool")}" is "read_file");
        var (status, _) = await rig.DecideAsync(request, new { decision = "approve", always = true });
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.True((await rig.Cluster.RequestAsync("/api/keys"))[0].GetProperty("readsFiles").GetBoolean());
        await AssertContentAsync(expected: true);

        using var revoked = await rig.Cluster.RequestAsync(HttpMethod.Put, setting, new { always = false });
        await AssertContentAsync(expected: false);

        async Task AssertContentAsync(bool expected)
        {
            foreach (var (tool, arguments, isDryRun) in calls)
            {
                var (_, answer) = await rig.CallAsync(tool, arguments, bearer: key, dryRun: isDryRun);
                Assert.True($"{answer}".Contains(Content, StringComparison.Ordinal) == expected, $"{tool}: {answer}");
            }
        }
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(false, true)]
    public async Task A_key_gets_the_same_answer_for_a_right_and_a_wrong_guess_of_a_file(bool isDryRun, bool isJob)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        var key = await AddKeyAsync(rig);
        var job = new
        {
            title = "Tune the shop",
            steps = new[] { new { tool = GuestChangeSupport.ChangeTool, args = RaiseLimit } },
        };

        var right = await GuessAsync();
        rig.WriteFile(100, Site, "listen 80;\n");
        var wrong = await GuessAsync();

        Assert.Equal(right, wrong);

        async Task<string> GuessAsync()
        {
            var (tool, arguments) = isJob ? ("run_job", job) : (GuestChangeSupport.ChangeTool, RaiseLimit);
            var (status, answer) = await rig.CallAsync(tool, arguments, bearer: key, dryRun: isDryRun);
            Assert.True(status == (isDryRun ? HttpStatusCode.OK : HttpStatusCode.Accepted), $"{answer}");
            return Regex.Replace($"{answer}", "\"(id|auditId|requestedAt|expiresAt)\":\"[^\"]*\"", "");
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_approver_sees_the_diff_or_the_error_of_a_change_without_consent_and_approves_once(
        bool isRight
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        var text = isRight ? $"{Content} 1m;\n" : $"{Content} 2m;\n";
        rig.WriteFile(100, Site, text);
        await rig.CallAsync(GuestChangeSupport.ChangeTool, RaiseLimit, bearer: await AddKeyAsync(rig));

        var request = Assert.Single((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        var plan = $"{request.GetProperty("plan")}";
        Assert.Equal(isRight, plan.Contains($"{Content} 9m;", StringComparison.Ordinal));
        Assert.Equal(!isRight, plan.Contains("This change cannot run", StringComparison.Ordinal));
        var seen = request.GetProperty("seen").GetString();
        var (status, answer) = await rig.DecideAsync(
            request,
            new
            {
                decision = "approve",
                keyword = ActionTestSupport.Keyword,
                seen,
            }
        );

        Assert.True(status == (isRight ? HttpStatusCode.OK : HttpStatusCode.Conflict), $"{answer}");
        if (isRight)
        {
            await rig.WaitForSuccessAsync(answer);
        }

        var expected = isRight ? $"{Content} 9m;\n" : text;
        Assert.Equal(expected, Encoding.UTF8.GetString(rig.FindFile(100, Site)!.Bytes));
    }

    [Fact]
    public async Task A_key_is_told_to_repeat_a_read_that_waits_for_consent()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddKeyAsync(rig);

        var (status, answer) = await rig.CallAsync("read_file", File, bearer: key);

        Assert.Equal(HttpStatusCode.Accepted, status);
        Assert.Equal(
            "A user must agree before the API key “robot” reads the content of files. Repeat this call after it is approved.",
            answer.GetProperty("why").GetString()
        );
    }

    [Fact]
    public async Task The_events_give_a_key_no_output_of_a_failed_change()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        var key = await AddKeyAsync(rig);
        var change = new
        {
            guest = 100,
            title = "Print the limit",
            script = $"echo {Content}\nfalse",
            snapshot = false,
        };
        var started = await rig.ApproveAsync(GuestChangeSupport.ChangeTool, change);
        await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));
        await rig.AdvanceOneMinuteAsync();

        Assert.Contains(Content, $"{await rig.ReadAsync("get_events")}", StringComparison.Ordinal);
        var events = $"{await rig.ReadAsync("get_events", bearer: key)}";
        Assert.Contains("can quote files", events, StringComparison.Ordinal);
        Assert.DoesNotContain(Content, events, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_MCP_client_is_told_what_it_waits_for_and_gets_the_file_after_the_click()
    {
        await using var rig = await ToolRig.StartAsync();
        var client = await McpTestClient.CreateAsync(rig);

        var call = await client.CallAsync("read_file", File);

        Assert.Contains("read the content of files", McpTestClient.GetText(call), StringComparison.Ordinal);
        Assert.DoesNotContain(Content, $"{call}", StringComparison.Ordinal);
        await rig.DecideAsync((await rig.Cluster.RequestAsync("/api/approvals"))[0], new { decision = "approve" });
        Assert.Contains(
            Content,
            $"{await client.WaitForEndAsync(call, McpTestClient.AllTools)}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_connected_app_keeps_its_consent_with_new_tokens_and_shares_it_with_no_other_connection()
    {
        await using var rig = await ToolRig.StartAsync();
        var app = await OAuthTestClient.RegisterAsync(rig.Cluster.Server);
        var tokens = await app.ConnectAsync(rig.Cluster.Signed.Access, OAuthTestClient.Operator);
        Assert.False(await ReadsAsync(tokens));

        var request = (await rig.Cluster.RequestAsync("/api/approvals"))[0];
        await rig.DecideAsync(request, new { decision = "approve", always = true });

        tokens = await app.RefreshAsync(tokens);
        Assert.True(await ReadsAsync(tokens));
        var grant = Assert.Single((await rig.Cluster.RequestAsync("/api/oauth/grants")).EnumerateArray());
        Assert.True(grant.GetProperty("readsFiles").GetBoolean());
        Assert.False(await ReadsAsync(await app.ConnectAsync(rig.Cluster.Signed.Access, OAuthTestClient.Operator)));

        var setting = $"/api/oauth/grants/{grant.GetProperty("id")}/file-consent";
        using var revoked = await rig.Cluster.RequestAsync(HttpMethod.Put, setting, new { always = false });
        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        Assert.False(await ReadsAsync(tokens));

        async Task<bool> ReadsAsync(OAuthReply connection)
        {
            var answer = await rig.WithClockAsync(app.CallAsync(connection, "read_file", File));
            var hasContent = answer.Contains(Content, StringComparison.Ordinal);
            Assert.True(hasContent || answer.Contains("the content of files", StringComparison.Ordinal), answer);
            return hasContent;
        }
    }

    private static Task<string> AddKeyAsync(ToolRig rig) =>
        ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            rig.Cluster.Signed.Access,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );

    private static LlmReply Call(string id, string tool, object arguments) =>
        new(new LlmBlock.ToolCall(id, tool, JsonSerializer.Serialize(arguments)));

    private static LlmReply Say(string text) => new(new LlmBlock.Output(text));
}
