using System.Net;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Messaging;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A standing request belongs to one account, and has that account's current access.</summary>
public sealed class StandingOwnershipTests
{
    private const string Path = "/api/standing-requests";
    private static readonly AccessScope Pool = new() { Pools = ["prod"] };

    [Fact]
    [CoversTools("list_standing_requests", "cancel_standing_request")]
    public async Task Only_the_owner_sees_and_cancels_requests_and_reminders()
    {
        await using var rig = await StandingRig.StartAsync();
        var bob = await rig.AddBobAsync();
        var first = await rig.SetAsync(new { condition = "down", guest = 103 });
        var second = await rig.SetAsync(new { condition = "down", node = "pve2" });
        await rig.SayAsync("remind me in 2 hours to swap the tape");
        var reminder = (await rig.Tools.ReadAsync("list_reminders")).GetProperty("items")[0].GetProperty("id");

        Assert.Equal(
            ["Swap the tape", "Report if cache (103) goes down", "Report if node pve2 goes down"],
            await ListAsync(null)
        );
        Assert.Matches($@"- Report if cache \(103\).*, number {first}\b", await rig.SayAsync("what are you watching?"));
        Assert.Empty(await ListAsync(bob));
        Assert.Empty(
            (await rig.Tools.ReadAsync("list_standing_requests", bearer: bob)).GetProperty("items").EnumerateArray()
        );
        Assert.Equal(HttpStatusCode.NotFound, await DeleteAsync($"{first}", bob));
        Assert.Equal(HttpStatusCode.NotFound, await DeleteAsync($"{reminder}", bob));
        var (_, refusal) = await rig.Tools.CallAsync("cancel_standing_request", new { id = first }, bearer: bob);
        Assert.Contains("You have no standing request", refusal.ToString(), StringComparison.Ordinal);

        Assert.Equal(HttpStatusCode.NoContent, await DeleteAsync($"{first}", null));
        Assert.Equal(HttpStatusCode.NoContent, await DeleteAsync($"{reminder}", null));
        await rig.Tools.RunAsync("cancel_standing_request", new { id = second });
        Assert.Empty(await ListAsync(null));

        async Task<List<string?>> ListAsync(string? bearer) =>
            [
                .. (await rig.Tools.SendAsync("", bearer, Path, method: HttpMethod.Get))
                    .Answer.GetProperty("items")
                    .EnumerateArray()
                    .Select(item => item.GetProperty("description").GetString()),
            ];

        async Task<HttpStatusCode> DeleteAsync(string id, string? bearer) =>
            (await rig.Tools.SendAsync("", bearer, $"{Path}/{id}", method: HttpMethod.Delete)).Status;
    }

    [Fact]
    public async Task One_user_cannot_take_the_room_of_others()
    {
        await using var rig = await StandingRig.StartAsync();
        var args = new { condition = "down", guest = 103 };
        for (var i = 0; i < StandingRequestStore.MaxRequestsPerUser; i++)
        {
            await rig.SetAsync(args);
        }

        var (_, refusal) = await rig.Tools.CallAsync("set_standing_request", args);
        await rig.SetAsync(args, await rig.AddBobAsync());

        Assert.Contains("limit of 20 standing requests per user", refusal.ToString(), StringComparison.Ordinal);
        Assert.Equal(StandingRequestStore.MaxRequestsPerUser + 1, (await rig.ListAsync()).Count);
    }

    [Fact]
    public async Task Reports_have_the_current_scope_of_their_owner_and_then_stay_out_of_shared_channels()
    {
        await using var rig = await StandingRig.StartAsync();
        var bob = await rig.AddBobAsync();
        await rig.SetAsync(new { condition = "memory_above", guest = 103 }, bob);
        await rig.Get<UserService>()
            .SetAccessAsync("bob", AccountRole.Operator, Pool, "admin", StandingRig.Cancellation);
        await rig.FaultAsync("guest-load", "103", ("memory", "94"));
        Assert.EndsWith(
            "or is outside your access.",
            (await rig.WaitForEndAsync("bob")).Text,
            StringComparison.Ordinal
        );

        bob = (await rig.Tools.Cluster.Server.SignInAsync("bob")).Access;
        await rig.Tools.RunAsync(
            "set_scheduled_report",
            new { question = "list all guests", schedule = "in 1 minute" },
            bearer: bob
        );
        await rig.Get<UserService>().SetAccessAsync("bob", AccountRole.Viewer, Pool, "admin", StandingRig.Cancellation);
        var answer = (await rig.WaitForEndAsync("bob")).Text;
        await rig.RunForAsync(2);

        Assert.Contains("db", answer, StringComparison.Ordinal);
        Assert.DoesNotContain("cache", answer, StringComparison.Ordinal);
        Assert.Empty(rig.Notifications);
    }

    [Fact]
    public async Task A_key_with_a_smaller_scope_than_its_account_cannot_use_requests()
    {
        await using var rig = await StandingRig.StartAsync();
        var id = await rig.SetAsync(new { condition = "down", guest = 103 });
        var requests = rig.Get<StandingRequestService>();
        var key = new Caller.McpClient
        {
            Key = "k",
            Owner = "admin",
            Limit = Tier.Yellow,
            Role = Role.Operator,
        };
        var scoped = key with { Access = Pool };

        Assert.Single(await requests.ListAsync(key, StandingRig.Cancellation));
        Assert.Empty(await requests.ListAsync(scoped, StandingRig.Cancellation));
        Assert.False(await requests.CancelAsync(id, scoped, StandingRig.Cancellation));
        var request = Assert.Single(await rig.ListAsync());
        await Assert.ThrowsAsync<WrongStateException>(() =>
            requests.AddAsync(request, scoped, new("mcp", "c"), StandingRig.Cancellation)
        );
    }

    [Fact]
    public async Task A_request_is_deleted_with_its_account_its_guest_or_its_cluster()
    {
        await using var rig = await StandingRig.StartAsync();
        var added = await rig.Tools.Cluster.AddAsync("west", await rig.Tools.Cluster.SimulateAsync(2));
        var kept = await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 102,
                cluster = "lab1",
            }
        );
        await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 102,
                cluster = "lab1",
            },
            await rig.AddBobAsync()
        );
        await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 103,
                cluster = "lab1",
            }
        );
        await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 102,
                cluster = added.Key,
            }
        );

        await rig.Tools.SendAsync("", path: "/api/users/bob", method: HttpMethod.Delete);
        await rig.Tools.SendAsync("", path: "/api/clusters/west", method: HttpMethod.Delete);
        foreach (var data in rig.Get<IEnumerable<IGuestData>>())
        {
            await data.DeleteAsync(new("lab1", 103, "cache"), StandingRig.Cancellation);
        }

        Assert.Equal(kept, Assert.Single(await rig.ListAsync()).Id);
    }

    [Fact]
    public async Task A_report_reaches_only_the_linked_chat_of_its_owner_and_only_once()
    {
        await using var rig = await TelegramRig.StartAsync();
        await rig.AddOlgaAsync();
        await rig.Lab.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            TelegramRig.CreateChannel(rig.Api.Address, chat: TelegramRig.Olga)
        );
        await rig.AskAsync(
            TelegramRig.Olga,
            "tell me if the memory of cache goes over 91%",
            "I will report if the memory"
        );
        var args = new
        {
            condition = "memory_above",
            guest = 103,
            percent = 92,
        };
        await rig.Lab.SendAsync(HttpMethod.Post, "/api/tools/execute", new { tool = "set_standing_request", args });

        await rig.Lab.FaultAsync("guest-load", "103", ("memory", "94"));
        await rig.ReceiveAsync(TelegramRig.Olga, "which is over 91%", step: 5);
        await rig.ReceiveAsync(TelegramRig.Admin, "which is over 92%", step: 5);
        await rig.Server.Time.RunForAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(10));

        Assert.Equal(2, rig.Api.Messages.Count(m => m.Text.Contains("which is over", StringComparison.Ordinal)));
    }
}
