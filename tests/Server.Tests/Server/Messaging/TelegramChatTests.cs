using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

public sealed class TelegramChatTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_linked_user_gets_answers_and_charts_with_the_current_role_and_scope()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();

        await rig.AskAsync(Olga, "is ci running?", "ci (104) is running");
        var chart = await rig.AskAsync(
            Olga,
            "how has the cpu of web been in the last hour",
            "CPU usage of web (100) in %, last hour"
        );
        Assert.Equal("PNG"u8.ToArray(), chart.Photo![1..4]);

        await rig.AskAsync(Olga, "delete spare", $"(https://jarvis.example/c/{rig.Lab.Lab}/guest/105/delete)");

        await rig.ChangeOlgaAsync(AccountRole.Viewer);
        await rig.AskAsync(Olga, "start spare", "operator role");
        Assert.Contains(rig.Kernel.Audit.Read(), row =>
            row is { Actor: "model:olga", Channel: "telegram", Verdict: "DENY_ROLE" }
        );

        await rig.ChangeOlgaAsync(AccountRole.Operator, new AccessScope { Pools = ["prod"] });
        var list = await rig.AskAsync(Olga, "list all vms", "db");
        Assert.DoesNotMatch(@"\bci\b", list.Text);

        await rig.ChangeOlgaAsync(AccountRole.Device);
        var count = rig.Api.Messages.Count;
        rig.Api.Send(Olga, "start spare");
        await rig.WaitUntilHandledAsync();
        Assert.Equal(count, rig.Api.Messages.Count);
        Assert.Empty(rig.GetRuns());
    }

    [Fact]
    public async Task Old_edited_forwarded_repeated_and_foreign_messages_never_act()
    {
        const string request = "start spare";
        await using var rig = await StartAsync();
        var earlier = rig.Lab.Now.AddMinutes(-3).ToUnixTimeSeconds();
        var author = new JsonObject
        {
            ["type"] = "hidden_user",
            ["sender_user_name"] = "Eve",
            ["date"] = earlier,
        };

        rig.Api.Send(Stranger, request);
        rig.Api.Send(Stranger, "/start 23456789ABCDEFGHJKLM");
        rig.Api.Send(Stranger, request, message => message["entities"] = "not a list");
        rig.Api.Send(Admin, request, message => message["chat"] = new JsonObject { ["id"] = -5, ["type"] = "group" });
        rig.Api.Send(Admin, request, message => message["date"] = earlier);
        rig.Api.Send(Admin, request, type: "edited_message");
        rig.Api.Send(Admin, request, message => message["forward_origin"] = author);
        rig.Api.Send(Admin, request, message => message.Remove("text"));
        await rig.WaitUntilHandledAsync();

        Assert.Collection(
            rig.Api.Messages.Skip(1).Select(message => message.Text),
            text => Assert.Contains("more than 2 minutes old", text, StringComparison.Ordinal),
            text => Assert.Contains("edited messages", text, StringComparison.Ordinal),
            text => Assert.Contains("forwarded messages", text, StringComparison.Ordinal),
            text => Assert.Contains("only text", text, StringComparison.Ordinal)
        );
        var conversations = rig.Server.Services.GetRequiredService<ConversationStore>();
        Assert.Empty(await conversations.ListAsync("admin", null, Cancellation));

        rig.Api.RestartUpdateIds();
        var update = rig.Api.Send(Admin, request);
        await rig.ReceiveAsync(Admin, "Started spare");
        rig.Api.Replay(update);
        await rig.WaitUntilHandledAsync();

        var run = Assert.Single(rig.GetRuns());
        Assert.Equal(("start_vm", "model:admin", "telegram"), (run.Tool, run.Actor, run.Channel));
        var conversation = Assert.Single(await conversations.ListAsync("admin", null, Cancellation));
        var lines = await conversations.GetLinesAsync("admin", conversation.Id, all: true, Cancellation);
        Assert.Single(lines!, line => line.Role == "user");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_conversation_that_continues_in_the_dashboard_is_no_longer_sent_to_telegram()
    {
        await using var rig = await StartAsync();
        await rig.AskAsync(Admin, "is ci running?", "ci (104) is running");
        var conversations = rig.Server.Services.GetRequiredService<ConversationStore>();
        var sessionId = Assert.Single(await conversations.ListAsync("admin", null, Cancellation)).Id;

        await rig.Lab.Tools.WithClockAsync(
            rig.Lab.SendAsync(HttpMethod.Post, "/api/chat", new { message = "is cache running?", sessionId })
        );
        await rig.Lab.AdvanceAsync(TimeSpan.FromSeconds(10));
        await rig.AskAsync(Admin, "is web running?", "web (100) is running");

        Assert.DoesNotContain(rig.Api.Messages, message => message.Text.Contains("cache", StringComparison.Ordinal));
        Assert.Equal(2, (await conversations.ListAsync("admin", null, Cancellation)).Count);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Commands_list_the_problems_in_scope_and_start_a_new_conversation()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        await rig.Lab.FaultAsync("guest-crash", "102");
        await rig.Lab.WaitForIncidentAsync("guest/102", incident => incident.State is IncidentState.Proposed);

        await rig.ChangeOlgaAsync(AccountRole.Operator, new AccessScope { Pools = ["other"] });
        await rig.AskAsync(Olga, "/problems", "No open problems.");
        await rig.ChangeOlgaAsync(AccountRole.Operator, new AccessScope { Pools = ["prod"] });
        var problem = await rig.AskAsync(Olga, "/problems", "db (102)");
        Assert.Equal(["Acknowledge", "Silence for 8 hours"], problem.Buttons.Keys);
        var clusterName = rig.Lab.Cluster.Clusters.Find(rig.Lab.Lab)!.Entry.Name;
        Assert.Contains($"Cluster: {clusterName}", problem.Text, StringComparison.Ordinal);
        await rig.AskAsync(Admin, "what is wrong?", "Send /problems to review a proposed fix.");
        rig.Api.Press(
            Olga,
            problem.Id,
            problem.GetData("Acknowledge").Replace("Acknowledge", "ReviewFix", StringComparison.Ordinal)
        );
        await rig.ReceiveAsync(Olga, "no longer valid");
        Assert.Empty(rig.Kernel.Approvals.List());

        await rig.AskAsync(Olga, "/stop", "No answer is in progress.");
        await rig.AskAsync(Olga, "is web running?", "web (100) is running");
        await rig.AskAsync(Olga, "/new", "starts a new conversation.");
        await rig.AskAsync(Olga, "is web running?", "web (100) is running");
        var conversations = rig.Server.Services.GetRequiredService<ConversationStore>();
        Assert.Equal(2, (await conversations.ListAsync("olga", null, Cancellation)).Count);
    }
}
