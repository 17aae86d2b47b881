using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

/// <summary>A channel that sends to a linked user's chat.</summary>
[WithWorkers(WorkerGroups.Other)]
public sealed class TelegramScopeTests
{
    private const long SecondChat = 1003;

    [Fact]
    public async Task A_chat_gets_only_the_problems_and_requests_in_the_scope_of_its_user()
    {
        await using var rig = await StartWithOlgaAsync(AccountRole.Operator, new() { Pools = ["prod"] });

        await RequestAsync(rig, 104);
        await rig.Lab.FaultAsync("guest-crash", "103");
        await rig.ReceiveAsync(Admin, "cache (103) stopped unexpectedly");
        await RequestAsync(rig, 102, (await rig.Server.SignInAsync("olga")).Access);
        await rig.ReceiveAsync(Olga, "Approval needed: ");
        await rig.Lab.FaultAsync("guest-crash", "102");
        await rig.ReceiveAsync(Olga, "db (102) stopped unexpectedly");

        Assert.DoesNotContain(ListTexts(rig), text =>
            text.Contains("(103)", StringComparison.Ordinal) || text.Contains("(104)", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(ListTexts(rig), text => text.Contains("log entry", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_user_with_a_scope_is_notified_of_their_own_stopped_job_only()
    {
        await using var rig = await StartWithOlgaAsync(AccountRole.Operator, new() { Pools = ["prod"] });

        PostStoppedJob("admin", "Other", "guest/104");
        await rig.ReceiveAsync(Admin, "“Other” stopped");
        PostStoppedJob("olga", "Upkeep", target: null);
        await rig.ReceiveAsync(Olga, "It stopped at step 1");

        Assert.DoesNotContain(ListTexts(rig), text => text.Contains("“Other”", StringComparison.Ordinal));

        void PostStoppedJob(string user, string title, string? target) =>
            rig
                .Server.Services.GetRequiredService<EventLog>()
                .TryPost(
                    new()
                    {
                        Type = "job.stopped",
                        Severity = Severity.Warning,
                        Source = Source.System,
                        Actor = user,
                        Summary = "A job stopped before its end.",
                        Data = new StoppedJobEventData(
                            $"The job “{title}” stopped.\nIt stopped at step 1 of 2.",
                            "lab1",
                            target
                        ).ToData(),
                        Correlation = title,
                    }
                );
    }

    [Fact]
    public async Task A_viewer_gets_problems_but_no_requests_and_cannot_lift_that_by_unlinking()
    {
        await using var rig = await StartWithOlgaAsync(AccountRole.Viewer, null);
        await rig.AskAsync(Olga, "/unlink", "nlinked");
        rig.Api.Send(SecondChat, $"/start {await rig.CreateCodeAsync("olga")}");
        await rig.ReceiveAsync(SecondChat, "still sends to your earlier one", step: 0.1);

        await RequestAsync(rig, 104);
        await rig.Lab.FaultAsync("guest-crash", "103");
        await rig.ReceiveAsync(Olga, "cache (103) stopped unexpectedly");

        Assert.DoesNotContain(ListTexts(rig), text => text.Contains("(104)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_chat_of_a_user_whose_single_sign_on_is_overdue_gets_only_the_notice_of_that()
    {
        await using var rig = await StartWithOlgaAsync(AccountRole.Admin, null);
        await rig
            .Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(
                db =>
                    db.Run(
                        "UPDATE accounts SET password_hash = '', seen_at = 0, warned_at = 24 * 86400000 WHERE name = 'olga'"
                    ),
                TestContext.Current.CancellationToken
            );

        await rig.AskAsync(Olga, "which guests are running", "Sign in to the dashboard");
        await rig.Lab.FaultAsync("guest-crash", "103");
        await rig.ReceiveAsync(Admin, "cache (103) stopped unexpectedly");
        await rig.ReceiveAsync(Olga, "The access of olga is suspended", step: 30);

        Assert.DoesNotContain(ListTexts(rig), text => text.Contains("(103)", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(AccountRole.Viewer)]
    [InlineData(AccountRole.Admin)]
    public async Task The_chat_of_a_deleted_user_gets_nothing_until_it_is_linked_again(AccountRole role)
    {
        await using var rig = await StartWithOlgaAsync(role, null);
        Assert.True(
            await rig
                .Server.Services.GetRequiredService<AccountStore>()
                .RemoveAsync("olga", TestContext.Current.CancellationToken)
        );

        await rig.Lab.FaultAsync("guest-crash", "103");
        await rig.ReceiveAsync(Admin, "cache (103) stopped unexpectedly");
        await rig.Lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.DoesNotContain(ListTexts(rig), text => text.Contains("(103)", StringComparison.Ordinal));

        await rig.AddOlgaAsync();
        await rig.Lab.FaultAsync("guest-crash", "102");
        await rig.ReceiveAsync(Olga, "db (102) stopped unexpectedly");
    }

    private static async Task<TelegramRig> StartWithOlgaAsync(AccountRole role, AccessScope? scope)
    {
        var rig = await StartAsync();
        await rig.AddOlgaAsync();
        await rig.ChangeOlgaAsync(role, scope);
        await rig.Lab.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            CreateChannel(rig.Api.Address, chat: Olga)
        );
        return rig;
    }

    private static async Task RequestAsync(TelegramRig rig, int vmid, string? bearer = null)
    {
        var (status, answer) = await rig.Lab.Tools.CallAsync("stop_vm", new { guest = vmid }, bearer: bearer);
        Assert.True(status is HttpStatusCode.Accepted, answer.ToString());
        await rig.ReceiveAsync(Admin, "Approval needed: ");
    }

    private static List<string> ListTexts(TelegramRig rig) =>
        [.. rig.Api.Messages.Where(message => message.ChatId == Olga).Select(message => message.Text)];
}
