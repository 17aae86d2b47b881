using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Api;

/// <summary>/nodes and the live state of one node.</summary>
internal static class NodesApi
{
    private static readonly Privileges SysAudit = Privileges.From("Sys.Audit");

    public static void List(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Cluster.Status.GetViewFrom(call.LocalNode).Nodes, row =>
        {
            WriteRow(call, row, json, call.Permissions.Has("/nodes/" + row.Node.Name, SysAudit));
            json.WriteString(
                "ssl_fingerprint"u8,
                NodeCertificates.Fingerprint(call.Context.Certificates.Leaf(row.Node.Name))
            );
        });

    public static void WriteRow(ApiCall call, VirtualNodeRow row, Utf8JsonWriter json, bool includeMetrics)
    {
        var isReachable = call.Cluster.Quorum.CanSee(call.LocalNode, row.Node.Name);
        json.WriteString("id"u8, "node/" + row.Node.Name);
        json.WriteString("node"u8, row.Node.Name);
        json.WriteString("type"u8, "node");
        json.WriteString("status"u8, isReachable ? row.Status : "offline");
        if (!includeMetrics || !isReachable || row.Sample is not { } sample)
        {
            return;
        }

        json.WriteString("level"u8, "");
        json.WriteNumber("maxcpu"u8, row.Node.Cpus);
        json.WriteNumber("maxmem"u8, sample.MemoryTotal);
        json.WriteNumber("maxdisk"u8, sample.RootTotal);
        json.WriteRounded("cpu"u8, sample.Cpu);
        json.WriteNumber("mem"u8, sample.MemoryUsed);
        json.WriteNumber("disk"u8, sample.RootUsed);
        json.WriteNumber("uptime"u8, sample.Uptime);
    }

    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var sample = call.Cluster.Metrics.Sample(node);
        json.WriteStartObject();
        json.WriteRounded("cpu"u8, sample.Cpu);
        json.WriteRounded("wait"u8, sample.Wait);
        json.WriteNumber("idle"u8, 0);
        json.WriteNumber("uptime"u8, sample.Uptime);
        json.WriteString("pveversion"u8, $"pve-manager/{node.PveVersion}/{node.RepoId}");
        json.WriteString("kversion"u8, $"Linux {node.Kernel} #1 SMP PREEMPT_DYNAMIC PMX");
        json.WriteStringArray(
            "loadavg"u8,
            [FormatTwoDecimals(sample.Load1), FormatTwoDecimals(sample.Load5), FormatTwoDecimals(sample.Load15)]
        );
        WriteHardware(node, json);
        if (call.MajorVersion >= 8)
        {
            WriteBootInfo(node, json);
        }

        json.WriteStartObject("memory"u8);
        json.WriteNumber("total"u8, sample.MemoryTotal);
        json.WriteNumber("used"u8, sample.MemoryUsed);
        json.WriteNumber("free"u8, sample.MemoryTotal - sample.MemoryUsed);
        if (call.MajorVersion >= 9)
        {
            json.WriteNumber("available"u8, sample.MemoryTotal - sample.MemoryUsed);
        }

        json.WriteEndObject();
        WriteUsage(json, "swap"u8, sample.SwapTotal, sample.SwapUsed, false);
        WriteUsage(json, "rootfs"u8, sample.RootTotal, sample.RootUsed, true);
        json.WriteStartObject("ksm"u8);
        json.WriteNumber("shared"u8, 0);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void Power(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.NodeLifecycle.RunPowerCommand(call.Node, call.GetRequired("command"), call.User);

    public static void Wake(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.NodeLifecycle.WakeOnLan(call.Node, call.LocalNode));

    public static void StartAll(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.BulkActions.StartAll(
                call.Node,
                call.User,
                call.GetFlag("force"),
                GetAuthorizedVmIds(call, "VM.PowerMgmt")
            )
        );

    public static void StopAll(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.BulkActions.StopAll(
                call.Node,
                call.User,
                GetAuthorizedVmIds(call, "VM.PowerMgmt"),
                call.GetInt("timeout") ?? 180,
                call.GetFlag("force-stop", true)
            )
        );

    public static void MigrateAll(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.BulkActions.MigrateAll(
                call.Node,
                call.GetRequired("target"),
                call.User,
                GetAuthorizedVmIds(call, "VM.Migrate"),
                call.GetFlag("with-local-disks")
            )
        );

    private static int[]? GetAuthorizedVmIds(ApiCall call, string privilege)
    {
        if (!call.Arguments.ContainsKey("vms"))
        {
            call.Permissions.Require("/", privilege);
            return null;
        }

        var vmids = call.GetList("vms")
            .Select(v =>
                int.TryParse(v, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
                    ? n
                    : throw PveException.InvalidParameter(
                        "vms",
                        "invalid format - value does not look like a valid VM ID"
                    )
            )
            .ToArray();
        if (!call.Permissions.HasAny("/", Privileges.From(privilege)))
        {
            foreach (var vmid in vmids)
            {
                call.Permissions.Require(string.Create(CultureInfo.InvariantCulture, $"/vms/{vmid}"), privilege);
            }
        }

        return vmids;
    }

    private static void WriteHardware(VirtualNode node, Utf8JsonWriter json)
    {
        json.WriteStartObject("cpuinfo"u8);
        json.WriteString("model"u8, node.CpuModel);
        json.WriteNumber("sockets"u8, node.Sockets);
        json.WriteNumber("cores"u8, node.Cores);
        json.WriteNumber("cpus"u8, node.Cpus);
        json.WriteString("mhz"u8, node.Mhz.ToString("F3", CultureInfo.InvariantCulture));
        json.WriteString("hvm"u8, "1");
        json.WriteNumber("user_hz"u8, 100);
        json.WriteString("flags"u8, string.Join(' ', node.CpuFlags));
        json.WriteEndObject();
    }

    private static void WriteBootInfo(VirtualNode node, Utf8JsonWriter json)
    {
        json.WriteStartObject("current-kernel"u8);
        json.WriteString("sysname"u8, "Linux");
        json.WriteString("release"u8, node.Kernel);
        json.WriteString("version"u8, "#1 SMP PREEMPT_DYNAMIC PMX");
        json.WriteString("machine"u8, "x86_64");
        json.WriteEndObject();
        json.WriteStartObject("boot-info"u8);
        json.WriteString("mode"u8, node.BootMode);
        if (node.BootMode == "efi")
        {
            json.WriteNumber("secureboot"u8, 0);
        }

        json.WriteEndObject();
    }

    private static void WriteUsage(Utf8JsonWriter json, ReadOnlySpan<byte> name, long total, long used, bool available)
    {
        json.WriteStartObject(name);
        json.WriteNumber("total"u8, total);
        json.WriteNumber("used"u8, used);
        json.WriteNumber("free"u8, total - used);
        if (available)
        {
            json.WriteNumber("avail"u8, total - used);
        }

        json.WriteEndObject();
    }

    private static string FormatTwoDecimals(double value) => value.ToString("F2", CultureInfo.InvariantCulture);
}
