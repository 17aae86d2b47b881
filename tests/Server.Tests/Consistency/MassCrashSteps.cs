using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Crashes the guests without HA, and starts them with the problem's button. The steps run only in this order.</summary>
internal static class MassCrashSteps
{
    public static async Task<string?> CrashAsync(ConsistencyWorld world)
    {
        var telegram = await world.ConnectTelegramAsync();
        Assert.True(await world.TryRunAsync("start_vm", new { guest = 105 }));
        Assert.True(await world.TryRunAsync("start_container", new { guest = 106 }));
        await world.Rig.AdvanceAsync(TimeSpan.FromMinutes(2), 5);

        world.Faulted.Add(ResourceRef.Cluster);
        var guests = world.Rig.Snapshot.View.Guests;
        foreach (var guest in guests.Where(guest => guest is { Status: GuestStatus.Running, HaState: null or "" }))
        {
            world.Faulted.Add(guest.Ref);
            await world.Rig.FaultAsync("guest-crash", $"{guest.Vmid}");
        }

        await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(45), 3);
        Assert.Equal([AlertKinds.MassCrash], (await world.ListAsync("/api/problems")).Select(p => p.GetText("kind")));

        // A user with a scope gets the problem and the message of their own guest, and learns nothing of the others.
        await telegram.ReceiveAsync(TelegramSteps.ScopedChat, "db (102) stopped unexpectedly");
        var scoped = await world.ListAsync("/api/problems", ConsistencyWorld.ScopedUser);
        var texts = scoped
            .SelectMany(problem => problem.ListStrings())
            .Concat(world.TelegramMessages.Where(m => m.ChatId == TelegramSteps.ScopedChat).Select(m => m.Text));
        Assert.DoesNotContain(texts, text =>
            text.Contains("guests stopped", StringComparison.Ordinal)
            || text.Contains("(101)", StringComparison.Ordinal)
        );
        return "six guests crash";
    }

    public static async Task<string?> StartOneAsync(ConsistencyWorld world)
    {
        Assert.True(await world.TryRunAsync("start_vm", new { guest = 102 }, ConsistencyWorld.ScopedUser));
        return "the user with a scope starts db (102)";
    }

    public static async Task<string?> StartAllAsync(ConsistencyWorld world)
    {
        var offer = Assert.Single(await world.ListAsync("/api/problems")).GetProperty("fix").GetProperty("offers")[0];
        Assert.NotNull(
            await world.TryApproveAsync(offer.GetText("tool")!, JsonNode.Parse(offer.GetText("arguments")!)!)
        );
        await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);

        Assert.Empty(await world.ListAsync("/api/problems"));
        Assert.Equal(2, world.Webhook.Requests.Count(request => $"{request.Body!["kind"]}" is "problem"));
        return "the administrator starts the other guests with one approval";
    }
}
