using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Platform.Auth;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Other)]
public sealed class TelegramAccountTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_link_is_suspended_while_the_account_lacks_a_required_second_factor()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        var plan = await rig.AskAsync(Olga, "stop ci", PlanHeading);

        var admin = await SignInAsync(rig, "admin");
        using var response = await admin.SetPolicyAsync(["operator"]);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);

        await rig.PressAsync(plan, "Approve", "requires a second factor");
        await rig.AskAsync(Olga, "start spare", "requires a second factor");
        await rig.WaitForButtonsAsync(plan);
        await rig.AskAsync(Admin, "/help", "This chat is linked");
        Assert.Empty(rig.GetRuns());
        Assert.Equal(["olga"], await ListSuspendedAsync());

        await (await SignInAsync(rig, "olga")).AddTotpAsync();
        await rig.AskAsync(Olga, "/help", "This chat is linked");
        Assert.Empty(await ListSuspendedAsync());

        async Task<List<string>> ListSuspendedAsync() =>
            [
                .. from link in (await rig.Lab.SendAsync(HttpMethod.Get, "/api/messenger/links")).EnumerateArray()
                where link.GetProperty("isSuspended").GetBoolean()
                select link.GetProperty("user").GetString()!,
            ];
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reset_of_the_second_factors_ends_the_link(bool fromCommandLine)
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        await (await SignInAsync(rig, "olga")).AddTotpAsync();

        if (fromCommandLine)
        {
            SecondFactorStore.ResetOffline(rig.Server.Services.GetRequiredService<DataFolder>(), "olga");
        }
        else
        {
            var admin = await SignInAsync(rig, "admin");
            await admin.SucceedAsync("/api/auth/users/olga/reset-factors", FactorClient.Password);
        }

        await Polling.UntilAsync("the end of the link", async () =>
            (await rig.Lab.SendAsync(HttpMethod.Get, "/api/messenger/links")).GetArrayLength() == 1
        );
        rig.Api.Send(Olga, "/help");
        await rig.WaitUntilHandledAsync();
        Assert.Single(rig.Api.Messages, message => message.ChatId == Olga);
    }

    [Fact]
    public async Task Only_administrators_and_the_linked_user_see_the_event_of_a_link()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        await rig.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);

        await Polling.UntilAsync("the event", async () =>
            (await ReadEventsAsync("admin")).Contains("olga linked", StringComparison.Ordinal)
        );
        var ofOlga = await ReadEventsAsync("olga");
        Assert.Contains("olga linked", ofOlga, StringComparison.Ordinal);
        Assert.DoesNotContain("admin linked", ofOlga, StringComparison.Ordinal);
        Assert.DoesNotContain("messenger.", await ReadEventsAsync("vera"), StringComparison.Ordinal);

        async Task<string> ReadEventsAsync(string user)
        {
            var token = (await rig.Server.SignInAsync(user)).Access;
            using var response = await rig.Server.SendAsync(HttpMethod.Get, "/api/events", token);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            return await response.Content.ReadAsStringAsync(Cancellation);
        }
    }

    private static async Task<FactorClient> SignInAsync(TelegramRig rig, string user) =>
        new(rig.Server, (await rig.Server.SignInAsync(user)).Access);
}
