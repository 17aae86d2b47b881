using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;

namespace Jarvis.Server.Tests.Automation.Jobs;

/// <summary>Everyday jobs run to their end on one approval, although each step changes what the next one finds.</summary>
public sealed class JobFlowTests
{
    [Fact]
    [CoversTools(Tool)]
    public async Task A_container_is_created_configured_started_and_backed_up()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job(
            (
                "create_container",
                new
                {
                    node = "pve2",
                    name = "notes",
                    template = Template,
                }
            ),
            ("update_guest", new { guest = "notes", memory_mib = "1024" }),
            ("start_container", new { guest = "notes" }),
            ("backup_guest", new { guest = "notes", storage = "nfs" })
        );
        var plan = await rig.PlanJobAsync(job);
        Assert.Equal(["False", "True", "True", "True"], plan.ListSteps("isDeferred"));
        Assert.Equal(["Start notes (107).", "Back up notes (107) to nfs."], plan.ListSteps("summary").Skip(2));

        var outcome = await rig.CompleteJobAsync(job);

        Assert.Equal(Enumerable.Repeat("completed", 4), outcome.GetProperty("result").ListSteps("state"));
        Assert.Equal("pve2 running", await rig.GetPowerAsync(107));
        Assert.Equal(
            "1024",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/107/config")).GetProperty("memory").ToString()
        );
        Assert.Equal(
            1,
            (await rig.GetFromProxmoxAsync("/nodes/pve2/storage/nfs/content?content=backup&vmid=107")).GetArrayLength()
        );
    }

    [Fact]
    public async Task Undo_shuts_down_and_deletes_a_guest_that_the_job_created_and_started()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var outcome = await rig.CompleteJobAsync(
            Job(
                (
                    "create_container",
                    new
                    {
                        node = "pve2",
                        name = "notes",
                        template = Template,
                        start = true,
                    }
                ),
                ("create_snapshot", new { guest = "notes", name = "fresh" }),
                ("start_vm", new { guest = 105 })
            )
        );
        var undo = (await rig.GetReportAsync(outcome)).GetProperty("undo").GetProperty("args");
        Assert.Equal(["shutdown_vm", "delete_snapshot", "shutdown_container", "delete_guest"], undo.ListSteps("tool"));

        await rig.CompleteJobAsync(undo);

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [MemberData(nameof(FlowNames))]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_job_runs_to_its_end(string name)
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        var (job, vmid, expected) = Flows[name];

        await rig.CompleteJobAsync(job);

        Assert.Equal(expected, await rig.GetPowerAsync(vmid));
    }

    public static TheoryData<string> FlowNames => [.. Flows.Keys];

    private static Dictionary<string, (object Job, int Vmid, string Expected)> Flows { get; } =
        new()
        {
            ["snapshot, resize, reboot and delete the snapshot"] = (
                Job(
                    ("create_snapshot", new { guest = 104, name = "before" }),
                    (
                        "resize_disk",
                        new
                        {
                            guest = 104,
                            disk = "scsi0",
                            add_gib = 2,
                        }
                    ),
                    ("restart_vm", new { guest = 104 }),
                    ("delete_snapshot", new { guest = 104, name = "before" })
                ),
                104,
                "pve3 running"
            ),
            ["edit an HA guest while it is off"] = (
                Job(
                    ("shutdown_vm", new { guest = 100 }),
                    ("update_guest", new { guest = 100, cores = 3 }),
                    ("start_vm", new { guest = 100 })
                ),
                100,
                "pve1 running"
            ),
            ["clone a guest, disconnect the copy and start it"] = (
                Job(
                    ("clone_guest", new { guest = 900, name = "copy" }),
                    (
                        "set_network_interface",
                        new
                        {
                            guest = "copy",
                            device = "net0",
                            connected = false,
                        }
                    ),
                    ("start_vm", new { guest = "copy" })
                ),
                107,
                "pve1 running"
            ),
            ["leave HA and migrate"] = (
                Job(
                    ("remove_from_ha", new { guest = 100 }),
                    ("migrate_guest", new { guest = 100, target_node = "pve2" })
                ),
                100,
                "pve2 running"
            ),
            ["evacuate, reboot and return"] = (
                Job(
                    ("evacuate_node", new { node = "pve3" }),
                    ("reboot_node", new { node = "pve3" }),
                    ("return_guests", new { node = "pve3", guests = (int[])[104] })
                ),
                104,
                "pve3 running"
            ),
            ["clone two guests and start them"] = (
                Job(
                    ("clone_guest", new { guest = 900, name = "one" }),
                    ("clone_guest", new { guest = 900, name = "two" }),
                    ("bulk_guests", new { action = "start", selector = new { names = (string[])["one", "two"] } }),
                    ("add_to_backup_job", new { job = "backup-3f6c1a70-41d2", guests = (string[])["two"] })
                ),
                108,
                "pve1 running"
            ),
            ["shut down a node's guests and start them all"] = (
                Job(
                    ("bulk_guests", new { action = "shutdown", selector = new { node = "pve3" } }),
                    ("bulk_guests", new { action = "start", selector = new { node = "pve3" } })
                ),
                104,
                "pve3 running"
            ),
            ["shut down guests by tag and start them"] = (
                Job(
                    ("bulk_guests", new { action = "shutdown", selector = new { tag = "network" } }),
                    ("bulk_guests", new { action = "start", selector = new { tag = "network" } })
                ),
                101,
                "pve1 running"
            ),
            ["add a guest to a backup job and run it"] = (
                Job(
                    ("add_to_backup_job", new { job = "backup-3f6c1a70-41d2", guests = (int[])[103] }),
                    ("run_backup_job", new { job = "backup-3f6c1a70-41d2" })
                ),
                103,
                "pve2 running"
            ),
            ["create a container, start it, reboot it and add it to HA"] = (
                Job(
                    (
                        "create_container",
                        new
                        {
                            node = "pve2",
                            name = "notes",
                            template = Template,
                            storage = "nfs",
                        }
                    ),
                    ("start_container", new { guest = "notes" }),
                    ("restart_container", new { guest = "notes" }),
                    ("add_to_ha", new { guest = "notes" })
                ),
                107,
                "pve2 running"
            ),
            ["snapshot, roll back and start"] = (
                Job(
                    ("create_snapshot", new { guest = 104, name = "before" }),
                    ("rollback_snapshot", new { guest = 104, name = "before" }),
                    ("start_vm", new { guest = 104 })
                ),
                104,
                "pve3 running"
            ),
            ["shut down and delete a guest"] = (
                Job(
                    ("shutdown_container", new { guest = 103 }),
                    (
                        "delete_guest",
                        new
                        {
                            guest = 103,
                            confirm_name = "cache",
                            final_backup = false,
                        }
                    ),
                    (
                        "create_container",
                        new
                        {
                            node = "pve1",
                            name = "cache2",
                            template = Template,
                            new_vmid = 103,
                        }
                    )
                ),
                103,
                "pve1 stopped"
            ),
        };
}
