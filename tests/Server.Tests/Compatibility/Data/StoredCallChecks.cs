using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Automation.Schedules;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Checks the schedules and waiting approvals whose tools or arguments a later release has removed.</summary>
internal static class StoredCallChecks
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task VerifyAsync(ReleasedData data, string dataFolder, string simulatorFolder)
    {
        var expected = data.ReadExpected();
        var time = new TestClock(expected["now"]!.GetValue<DateTimeOffset>());
        data.ExtractDataFolder(dataFolder);
        data.ExtractSimulatorCertificates(simulatorFolder);
        await using var proxmox = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "three-nodes",
                Listen = IPEndPoint.Parse($"{expected["proxmox"]!["address"]}"),
                Token = $"{expected["proxmox"]!["token"]}",
                SingleEndpoint = true,
                DataFolder = simulatorFolder,
            },
            time,
            Cancellation
        );
        foreach (var (vmid, settings) in expected["guestSettings"]!.AsObject())
        {
            var id = int.Parse(vmid, CultureInfo.InvariantCulture);
            foreach (var (key, value) in settings!.AsObject())
            {
                proxmox.Cluster.Read(cluster => cluster.Guests[id].Config[key] = $"{value}");
            }
        }

        await using var server = await TestServer.StartAsync([], dataFolder, password: null, time: time);
        var admin = await new JsonClient(server.Http).SignInAsync("admin", $"{expected["password"]}");
        await Polling.UntilAsync("a connection to the cluster", async () =>
            (await admin.GetAsync("/api/clusters")).AsArray().Any(c => $"{c!["quorate"]}" is "true")
        );

        await VerifyApprovalsAsync(expected, admin);
        await VerifySchedulesAsync(expected, server, time);
    }

    /// <summary>Their approvers would consent to a plan that no longer applies.</summary>
    private static async Task VerifyApprovalsAsync(JsonNode expected, JsonClient admin)
    {
        foreach (var approval in expected["approvals"]!.AsArray())
        {
            var decision = new { decision = "approve", keyword = $"{expected["keyword"]}" };
            using var response = await admin.SendAsync(
                HttpMethod.Post,
                $"/api/approvals/{approval!["id"]}/decide",
                decision
            );
            var answer = await response.Content.ReadAsStringAsync(Cancellation);
            Assert.True((int)response.StatusCode is >= 400 and < 500, $"{response.StatusCode}: {answer}");
        }
    }

    private static async Task VerifySchedulesAsync(JsonNode expected, TestServer server, TestClock time)
    {
        var schedules = await server.Services.GetRequiredService<ScheduleStore>().ListAsync(Cancellation);
        Assert.Equal(
            expected["schedules"]!
                .AsArray()
                .Where(schedule => $"{schedule!["tool"]}" is not "expire_safety_snapshots")
                .Select(schedule => $"{schedule!["id"]}")
                .Order(StringComparer.Ordinal),
            schedules.Select(schedule => schedule.Id).Order(StringComparer.Ordinal)
        );
        var invoker = server.Services.GetRequiredService<SafetyKernel>().Invoker;
        var ownership = server.Services.GetRequiredService<ScheduleOwnership>();
        foreach (var schedule in schedules)
        {
            var caller = (await ownership.CreateCallerAsync(schedule, Cancellation))!;
            var arguments = Encoding.UTF8.GetBytes(caller.Approval.Arguments);
            var preview = await time.RunUntilAsync(
                invoker.PreviewAsync(schedule.Tool, arguments, caller, new("schedule", schedule.Id), Cancellation),
                TimeSpan.FromSeconds(0.5)
            );

            // This server has no SSH, which the updates of a container and of a node need.
            Assert.True(
                preview.Verdict.Allows || preview.Verdict.Cause is CauseCode.SshNotSetUp,
                $"{schedule.Tool}: {preview.Verdict}"
            );
        }
    }
}
