using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.SmartHome;
using Jarvis.Server.Ssh;
using Jarvis.Server.Tests.Tools;
using Jarvis.Simulator.Home;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Who is at home by their phones, and by their faces.</summary>
public sealed class PresenceWatchTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_phone_is_there_while_it_answers_or_its_address_is_known_and_for_five_minutes_more()
    {
        await using var rig = await HostRig.StartAsync();
        var (services, time) = (
            rig.Tools.Cluster.Server.Services,
            new FakeTimeProvider(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero))
        );
        var phones = new Phones(
            services.GetRequiredService<SshHosts>(),
            services.GetRequiredService<SshCommands>(),
            time
        );
        var (pings, known, silent) = ("192.0.2.1", "192.0.2.2", "192.0.2.3");
        var settings = new PresenceSettings
        {
            Cluster = "lab1",
            Node = "pve1",
            People = [.. new[] { pings, known, silent }.Select(p => new Resident { Name = p, Phone = p })],
        };
        rig.Host.StandIn("ping", $"[ \"$*\" = '-c 1 -W 1 {pings}' ]");
        rig.Host.StandIn(
            "ip",
            $$"""echo '[{"dst":"{{known}}","dev":"vmbr0","state":["REACHABLE"]},{"dst":"{{silent}}","dev":"vmbr0","state":["STALE"]}]'"""
        );

        await rig.Tools.Running(phones.LookAsync(settings, ToolRig.Stop));
        Assert.Null(phones.Trouble);
        Assert.Equal((true, true, null), There());

        rig.Host.StandIn("ping", "exit 1");
        time.Advance(TimeSpan.FromMinutes(4));
        await rig.Tools.Running(phones.LookAsync(settings, ToolRig.Stop));
        Assert.Equal((true, true, null), There());
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal((false, true, false), There());

        // A node that cannot look knows of nobody that they are away.
        rig.Host.StandIn("ping", "exit 127");
        time.Advance(TimeSpan.FromMinutes(5));
        await rig.Tools.Running(phones.LookAsync(settings, ToolRig.Stop));
        Assert.Contains("iputils-ping", phones.Trouble, StringComparison.Ordinal);
        Assert.Equal((null, null, null), There());

        (bool?, bool?, bool?) There() => (phones.IsThere(pings), phones.IsThere(known), phones.IsThere(silent));
    }

    [Fact]
    public async Task A_face_at_an_entrance_is_at_home_and_one_in_the_garden_is_not()
    {
        await using var rig = await HomeRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        foreach (var (id, _) in HomeAssistantHost.People)
        {
            rig.House.Set(id, "not_home");
        }

        await UntilAsync(() => IsAway("Anna") && IsAway("Ben"));
        server.Time.Advance(TimeSpan.FromMinutes(11));

        Recognise("Anna", "garden");
        Recognise("Ben", "front_door");

        await UntilAsync(() => rig.StateOf("Ben") is PresenceState.JustArrived);
        Assert.True(IsAway("Anna"), $"{rig.StateOf("Anna")}");

        bool IsAway(string person) => rig.StateOf(person) is PresenceState.Away or PresenceState.JustLeft;

        void Recognise(string person, string camera) =>
            Assert.True(
                server
                    .Services.GetRequiredService<EventLog>()
                    .TryPost(
                        new()
                        {
                            Type = "camera.face",
                            Severity = Severity.Info,
                            Source = Source.Monitor,
                            Target = $"camera/{camera}",
                            Summary = $"{person} was recognised.",
                            Data = JsonSerializer.SerializeToElement(
                                new CameraFace(person, camera, 0.9, "1-a", server.Time.GetUtcNow()),
                                CamerasJson.Default.CameraFace
                            ),
                        }
                    )
            );

        Task UntilAsync(Func<bool> isSo) =>
            rig.UntilAsync(() =>
            {
                server.Time.Advance(TimeSpan.FromSeconds(5));
                return isSo();
            });
    }
}
