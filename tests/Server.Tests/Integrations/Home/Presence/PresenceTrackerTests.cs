using System.Text.Json;
using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Home;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.HomeAssistant;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Home;

/// <summary>Presence detection by phones and by faces.</summary>
[WithWorkers(WorkerGroups.Home)]
public sealed class PresenceTrackerTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_phone_is_present_while_it_answers_ping_or_ARP_and_for_five_more_minutes()
    {
        await using var rig = await HostRig.StartAsync();
        var (services, time) = (
            rig.Tools.Cluster.Server.Services,
            new FakeTimeProvider(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero))
        );
        var phoneScanner = new PhoneScanner(
            services.GetRequiredService<SshHostResolver>(),
            services.GetRequiredService<SshCommandRunner>(),
            time
        );
        var (answersPing, answersArp, silent) = ("192.0.2.1", "192.0.2.2", "192.0.2.3");
        var settings = new PresenceSettings
        {
            Cluster = "lab1",
            Node = "pve1",
            People = [.. new[] { answersPing, answersArp, silent }.Select(p => new Resident { Name = p, Phone = p })],
        };
        rig.Host.AddStub("ping", $"[ \"$*\" = '-c 1 -W 1 {answersPing}' ]");
        rig.Host.AddStub(
            "ip",
            $$"""echo '[{"dst":"{{answersArp}}","dev":"vmbr0","state":["REACHABLE"]},{"dst":"{{silent}}","dev":"vmbr0","state":["STALE"]}]'"""
        );

        await rig.Tools.WithClockAsync(phoneScanner.ScanAsync(settings, ToolRig.Cancellation));
        Assert.Null(phoneScanner.Error);
        Assert.Equal((true, true, null), GetPresence());

        rig.Host.AddStub("ping", "exit 1");
        time.Advance(TimeSpan.FromMinutes(4));
        await rig.Tools.WithClockAsync(phoneScanner.ScanAsync(settings, ToolRig.Cancellation));
        Assert.Equal((true, true, null), GetPresence());
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal((false, true, false), GetPresence());

        // If the node cannot scan, presence is unknown rather than away.
        rig.Host.AddStub("ping", "exit 127");
        time.Advance(TimeSpan.FromMinutes(5));
        await rig.Tools.WithClockAsync(phoneScanner.ScanAsync(settings, ToolRig.Cancellation));
        Assert.Contains("iputils-ping", phoneScanner.Error, StringComparison.Ordinal);
        Assert.Equal((null, null, null), GetPresence());

        (bool?, bool?, bool?) GetPresence() =>
            (phoneScanner.IsPresent(answersPing), phoneScanner.IsPresent(answersArp), phoneScanner.IsPresent(silent));
    }

    [Fact]
    public async Task A_face_at_an_entrance_counts_as_home_and_one_in_the_garden_does_not()
    {
        await using var rig = await HomeRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        foreach (var (id, _) in HomeAssistantHost.People)
        {
            rig.HomeAssistant.SetState(id, "not_home");
        }

        await UntilAsync(() => IsAway("Anna") && IsAway("Ben"));
        server.Time.Advance(TimeSpan.FromMinutes(11));

        PostFaceEvent("Anna", "garden");
        PostFaceEvent("Ben", "front_door");

        await UntilAsync(() => rig.GetPresence("Ben") is PresenceState.JustArrived);
        Assert.True(IsAway("Anna"), $"{rig.GetPresence("Anna")}");

        bool IsAway(string person) => rig.GetPresence(person) is PresenceState.Away or PresenceState.JustLeft;

        void PostFaceEvent(string person, string camera) =>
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
                                new CameraFaceEventData(person, camera, 0.9, "1-a", server.Time.GetUtcNow()),
                                CamerasJson.Default.CameraFaceEventData
                            ),
                        }
                    )
            );

        Task UntilAsync(Func<bool> condition) =>
            rig.UntilAsync(() =>
            {
                server.Time.Advance(TimeSpan.FromSeconds(5));
                return condition();
            });
    }
}
