using Jarvis.Assistant.Chat;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>One user cannot use up a limit that all users share.</summary>
[WithWorkers(WorkerGroups.Monitoring | WorkerGroups.Notifications | WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class UserLimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void Slots_are_limited_per_user_and_in_total()
    {
        var slots = new UserSlots(maxPerUser: 1, maxTotal: 2);
        Assert.True(slots.TryAcquire("ada"));
        Assert.False(slots.TryAcquire("ada"));
        Assert.True(slots.TryAcquire("bob"));
        Assert.False(slots.TryAcquire("eve"));
        slots.Release("ada");
        Assert.True(slots.TryAcquire("ada"));
    }

    [Fact]
    public void More_sessions_do_not_give_a_user_all_live_connections()
    {
        var limiter = new ConnectionLimiter(new() { MaxConnections = 4, MaxConnectionsPerSession = 1 });
        Assert.True(limiter.TryAcquire("a", "one", "ada"));
        Assert.True(limiter.TryAcquire("b", "two", "ada"));
        Assert.False(limiter.TryAcquire("c", "three", "ada"));
        Assert.True(limiter.TryAcquire("d", "four", "bob"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Reminders_and_maintenance_windows_leave_room_for_other_users()
    {
        await using var server = await TestServer.StartAsync();
        var now = server.Time.GetUtcNow();
        var reminders = server.Services.GetRequiredService<StandingRequestStore>();
        for (var i = 0; i < StandingRequestStore.MaxRemindersPerUser; i++)
        {
            Assert.NotNull(await AddReminderAsync("ada"));
        }

        Assert.Null(await AddReminderAsync("ada"));
        Assert.NotNull(await AddReminderAsync("bob"));

        var rules = server.Services.GetRequiredService<RemediationRuleStore>();
        for (var i = 0; i < RemediationRuleStore.MaxWindowsPerUser; i++)
        {
            Assert.NotNull(await AddWindowAsync("ada", until: now));
            Assert.NotNull(await AddWindowAsync("ada", until: null));
        }

        Assert.Null(await AddWindowAsync("ada", until: null));
        Assert.NotNull(await AddWindowAsync("bob", until: null));
        Assert.Equal(RemediationRuleStore.MaxWindows, (await rules.GetWindowsAsync(Cancellation)).Count);

        Task<StandingRequest?> AddReminderAsync(string user) =>
            reminders.AddAsync(StandingRequest.CreateReminder(user, "Text", now.AddDays(1), now), Cancellation);

        Task<MaintenanceWindow?> AddWindowAsync(string user, DateTimeOffset? until) =>
            rules.AddWindowAsync(
                new()
                {
                    Id = RemediationRuleStore.NewId(),
                    Cluster = "lab",
                    Target = "guest/100",
                    From = now.AddHours(-1),
                    Until = until,
                    By = user,
                },
                Cancellation
            );
    }
}
