using System.Globalization;
using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Proxmox;
using Jarvis.Simulator;
using Jarvis.Simulator.Pbs;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class PbsStateReaderTests
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private readonly FakeTimeProvider _clock = new(Noon);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Snapshots_are_separated_by_namespace_and_type()
    {
        await using var pbs = await PbsHost.StartAsync(new(), _clock, Cancellation);
        pbs.AddSnapshot("main", "site/lab", "vm", "100", Noon.AddDays(-2), "ok");
        pbs.AddSnapshot("main", "site/lab", "vm", "100", Noon.AddDays(-1), "failed");
        pbs.AddSnapshot("main", "site/lab", "ct", "100", Noon);

        var state = await ReadAsync(pbs);

        Assert.Equal(["", "site", "site/lab"], state.Datastores[0].Namespaces.Select(ns => ns.Name));
        var lab = state.GetNamespace("main", "site/lab");
        Assert.Equal(
            [PbsVerification.Failed, PbsVerification.Ok],
            lab.GetSnapshots("vm", "100").Select(s => s.Verification)
        );
        Assert.Equal(Noon.AddDays(-2), lab.GetSnapshots("vm", "100")[1].VerifiedAt);
        Assert.Equal(PbsVerification.None, Assert.Single(lab.GetSnapshots("ct", "100")).Verification);
        Assert.True(state.GetNamespace("main", "site") is { Error: null, Groups.Count: 0 });
        Assert.NotNull(state.GetNamespace("main", "other").Error);
    }

    [Fact]
    public async Task The_number_of_calls_does_not_depend_on_the_guests()
    {
        await using var pbs = await PbsHost.StartAsync(new(), _clock, Cancellation);
        await ReadAsync(pbs);
        Assert.Equal(12, pbs.RequestCount);

        for (var vmid = 100; vmid < 600; vmid++)
        {
            pbs.AddSnapshot("main", "", "vm", vmid.ToString(CultureInfo.InvariantCulture), Noon);
        }

        Assert.Equal(500, (await ReadAsync(pbs)).GetNamespace("main", null).Groups.Count);
        Assert.Equal(24, pbs.RequestCount);
    }

    [Fact]
    public async Task What_the_token_cannot_see_is_unknown()
    {
        await using var pbs = await PbsHost.StartAsync(new(), _clock, Cancellation);
        pbs.AddSnapshot("main", "lab", "vm", "100", Noon);
        pbs.SetPrivileges("/");
        Assert.Contains("Datastore.Audit", (await ReadAsync(pbs)).Error, StringComparison.Ordinal);

        // The server answers this token with an empty list instead of an error.
        pbs.SetPrivileges("/datastore/main", "Datastore.Backup");
        var ownBackupsOnly = (await ReadAsync(pbs)).GetNamespace("main", "lab");
        Assert.Equal("The API token lacks Datastore.Audit on /datastore/main/lab.", ownBackupsOnly.Error);

        pbs.SetPrivileges("/datastore/main");
        pbs.SetPrivileges("/datastore/main/lab", "Datastore.Audit");
        var state = await ReadAsync(pbs);
        Assert.Single(state.GetNamespace("main", "lab").GetSnapshots("vm", "100"));
        Assert.Null(Assert.Single(state.Datastores).UsedFraction);
        Assert.NotNull(state.GetNamespace("main", "").Error);
        Assert.Contains(state.MissingPrivileges, missing => missing.Privilege == "Datastore.Verify");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_sleeping_server_or_a_broken_datastore_is_unknown()
    {
        await using var pbs = await PbsHost.StartAsync(new(), _clock, Cancellation);
        pbs.SetDatastoreError("main", "unable to open chunk store");
        var awake = await ReadAsync(pbs);
        Assert.Contains("chunk store", awake.GetNamespace("main", "").Error, StringComparison.Ordinal);
        Assert.Null(awake.GetNamespace("offsite", "").Error);

        pbs.Asleep = true;
        var asleep = await ReadAsync(pbs, awake);
        Assert.True(asleep is { IsUnreachable: true, IsRepeated: false, Datastores.Count: 0 });
        Assert.Equal(Noon, asleep.LastSeenAt);
        Assert.Contains("unreachable", asleep.GetNamespace("offsite", "").Error, StringComparison.Ordinal);
        Assert.True((await ReadAsync(pbs, asleep)).IsRepeated);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_old_version_lists_the_jobs_that_it_supports()
    {
        await using var pbs = await PbsHost.StartAsync(
            new() { Jobs = true, Version = new(3, 1, 4) },
            _clock,
            Cancellation
        );
        pbs.StopScheduler();
        _clock.Advance(TimeSpan.FromDays(1));

        var state = await ReadAsync(pbs);

        Assert.Equal("3.1.4", state.Version);
        Assert.Equal(["verify-main", "prune-main", "sync-offsite"], state.Jobs.Select(job => job.Id));
        Assert.All(state.Jobs, job => Assert.Equal(PbsJobStatus.Overdue, job.Status));
        Assert.Equal(PbsJobType.Gc, Assert.Single(state.JobErrors.Keys));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Two_clusters_with_the_same_guest_IDs_do_not_share_a_damaged_snapshot()
    {
        var options = new SimulatorOptions { Listen = new(IPAddress.Loopback, 0) };
        await using var first = await SimulatorHost.StartAsync(options, _clock, Cancellation);
        await using var second = await SimulatorHost.StartAsync(options, _clock, Cancellation);
        await using var pbs = await PbsHost.StartAsync(new(), _clock, Cancellation);
        pbs.Attach(first, ns: "site/a");
        pbs.Attach(second, ns: "site/b");
        var (type, id) = (await ReadAsync(pbs)).GetNamespace("main", "site/a").Groups.Keys.First();

        pbs.Corrupt("main", "site/a", type, id);
        var state = await ReadAsync(pbs);

        Assert.Equal(
            PbsVerification.Failed,
            state.GetNamespace("main", "site/a").GetSnapshots(type, id)[0].Verification
        );
        Assert.Equal(PbsVerification.Ok, state.GetNamespace("main", "site/b").GetSnapshots(type, id)[0].Verification);
    }

    private async Task<PbsServerState> ReadAsync(PbsHost pbs, PbsServerState? previous = null)
    {
        using var client = new PbsClient(
            pbs.Address,
            pbs.Fingerprint,
            pbs.Token,
            new TestClock(Noon).Transport.ForProxmox()
        );
        previous ??= new("pbs", "pbs", pbs.Address, pbs.Fingerprint);
        return await new PbsStateReader(client, _clock).ReadAsync(previous, Cancellation);
    }
}
