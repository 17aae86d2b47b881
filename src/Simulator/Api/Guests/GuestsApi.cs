using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>A node's guest lists and the current status of a guest.</summary>
internal static class GuestsApi
{
    private static readonly Privileges VmAudit = Privileges.From("VM.Audit");

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var kind = call.Endpoint.Path.EndsWith("lxc", StringComparison.Ordinal) ? GuestKind.Lxc : GuestKind.Qemu;
        var node = call.LiveNode.Name;
        json.WriteObjectArray(
            call.Cluster.GuestsOn(node).Where(g => g.Kind == kind && call.Permissions.HasAnyOnGuest(g.VmId, VmAudit)),
            guest =>
            {
                WriteState(call, guest, json, call.GetFlag("full"));
                if (guest.Kind == GuestKind.Qemu && call.GetFlag("full"))
                {
                    WriteQemuStatus(call, guest, json);
                }

                if (guest.Template)
                {
                    json.WriteNumber("template"u8, 1);
                }
            }
        );
    }

    public static void Current(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        call.BlockedUntil = call.LiveNode.Workers.Admit(guest, call.Cluster.Now);
        if (call.BlockedUntil is not null)
        {
            return;
        }

        json.WriteStartObject();
        WriteState(call, guest, json, true);
        if (guest.Template)
        {
            json.WriteNumber("template"u8, 1);
        }

        json.WriteStartObject("ha"u8);
        var ha = call.Cluster.Ha.FindManagedResource(guest);
        json.WriteFlag("managed"u8, ha is not null);
        if (ha is not null)
        {
            json.WriteString("state"u8, ha.RequestedState);
        }

        json.WriteEndObject();
        if (guest.Kind == GuestKind.Qemu)
        {
            if (guest.AgentConfigured)
            {
                json.WriteNumber("agent"u8, 1);
            }

            WriteQemuStatus(call, guest, json);
        }

        json.WriteEndObject();
    }

    private static void WriteState(ApiCall call, VirtualGuest guest, Utf8JsonWriter json, bool full)
    {
        var sample = call.Cluster.Metrics.Sample(guest);
        json.WriteNumber("vmid"u8, guest.VmId);
        json.WriteString("name"u8, guest.Name);
        json.WriteString("status"u8, call.Cluster.Status.IsInPrelaunch(guest) ? "running" : guest.Status);
        json.WriteNumber("cpus"u8, guest.Cpus);
        json.WriteRounded("cpu"u8, call.LiveNode.Workers.MeasureCpu(guest, call.Cluster.Now));
        json.WriteNumber("mem"u8, sample.Memory);
        json.WriteNumber("maxmem"u8, guest.MaxMemory);
        json.WriteNumber("disk"u8, sample.Disk);
        json.WriteNumber("maxdisk"u8, guest.ReportedDiskSize);
        json.WriteNumber("netin"u8, sample.NetIn);
        json.WriteNumber("netout"u8, sample.NetOut);
        json.WriteNumber("uptime"u8, sample.Uptime);
        json.WriteOptionalString("tags"u8, guest.Tags);
        if (guest is { Kind: GuestKind.Lxc, Lock: null } && call.Cluster.Faults.IsActive("old-container-status"))
        {
            json.WriteString("lock"u8, "");
        }

        json.WriteOptionalString("lock"u8, guest.Lock);
        if (guest.Running)
        {
            json.WriteNumber("pid"u8, guest.Pid);
        }

        var lxc = guest.Kind == GuestKind.Lxc;
        if (lxc)
        {
            json.WriteString("type"u8, "lxc");
            json.WriteNumber("maxswap"u8, guest.MaxSwap);
            json.WriteNumber("swap"u8, guest.Running ? guest.MaxSwap / 50 : 0);
        }
        else if (call.MajorVersion >= 9)
        {
            json.WriteNumber("memhost"u8, sample.MemoryHost);
        }

        json.WriteNumber("diskread"u8, lxc || full ? sample.DiskRead : 0);
        json.WriteNumber("diskwrite"u8, lxc || full ? sample.DiskWrite : 0);
        if (guest.Running && call.MajorVersion >= 9)
        {
            WritePressure(guest, sample, json);
        }
    }

    private static void WritePressure(VirtualGuest guest, in VirtualGuestSample sample, Utf8JsonWriter json)
    {
        ReadOnlySpan<string> names =
        [
            "pressurecpusome",
            "pressurecpufull",
            "pressureiosome",
            "pressureiofull",
            "pressurememorysome",
            "pressurememoryfull",
        ];
        foreach (var name in names)
        {
            var value =
                name.EndsWith("some", StringComparison.Ordinal) && name.Contains("cpu", StringComparison.Ordinal)
                    ? Math.Round(Math.Max(0, sample.Cpu - .6) * 40, 2)
                    : 0;
            if (guest.Kind == GuestKind.Lxc)
            {
                json.WriteString(name, value.ToString("F2", System.Globalization.CultureInfo.InvariantCulture));
            }
            else
            {
                json.WriteNumber(name, value);
            }
        }
    }

    private static void WriteQemuStatus(ApiCall call, VirtualGuest guest, Utf8JsonWriter json)
    {
        json.WriteString("qmpstatus"u8, call.Cluster.Status.GetListedStatus(guest));
        if (!guest.Running)
        {
            return;
        }

        var sample = call.Cluster.Metrics.Sample(guest);
        var qemu = call.Context.Access.MajorVersion switch
        {
            7 => "7.2",
            8 => "9.2",
            _ => "10.1",
        };
        json.WriteString("running-machine"u8, $"pc-i440fx-{qemu}+pve0");
        json.WriteString("running-qemu"u8, $"{qemu}.2");
        if (!guest.NoBalloon)
        {
            json.WriteNumber("balloon"u8, guest.MaxMemory);
            json.WriteNumber("freemem"u8, Math.Max(0, guest.MaxMemory - sample.Memory));
            json.WriteStartObject("ballooninfo"u8);
            json.WriteNumber("actual"u8, guest.MaxMemory);
            json.WriteNumber("max_mem"u8, guest.MaxMemory);
            json.WriteNumber("total_mem"u8, guest.MaxMemory);
            json.WriteNumber("free_mem"u8, Math.Max(0, guest.MaxMemory - sample.Memory));
            json.WriteEndObject();
        }

        json.WriteStartObject("proxmox-support"u8);
        json.WriteBoolean("backup-max-workers"u8, true);
        json.WriteBoolean("pbs-dirty-bitmap"u8, true);
        json.WriteBoolean("query-bitmap-info"u8, true);
        json.WriteEndObject();
        json.WriteStartObject("nics"u8);
        json.WriteStartObject(string.Create(null, $"tap{guest.VmId}i0"));
        json.WriteNumber("netin"u8, sample.NetIn);
        json.WriteNumber("netout"u8, sample.NetOut);
        json.WriteEndObject();
        json.WriteEndObject();
        json.WriteStartObject("blockstat"u8);
        foreach (var disk in guest.Config.Disks().Where(d => !d.IsCdrom).Take(1))
        {
            json.WriteStartObject(disk.Slot);
            json.WriteNumber("rd_bytes"u8, sample.DiskRead);
            json.WriteNumber("wr_bytes"u8, sample.DiskWrite);
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }
}
