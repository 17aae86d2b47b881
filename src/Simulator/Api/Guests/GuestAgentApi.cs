using System.Text;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>QEMU guest agent calls, and the IP addresses of containers.</summary>
internal static class GuestAgentApi
{
    private static readonly TimeSpan AgentTimeout = TimeSpan.FromSeconds(3);

    public static void Interfaces(ApiCall call, Utf8JsonWriter json) =>
        WriteResult(json, () => json.WriteObjectArray(call.Cluster.Agent.GetInterfaces(call.Guest), nic =>
            {
                json.WriteString("name"u8, nic.Name);
                json.WriteString("hardware-address"u8, nic.Mac);
                json.WritePropertyName("ip-addresses"u8);
                WriteAddresses(json, nic, prefixAsText: false);
                json.WriteStartObject("statistics"u8);
                json.WriteNumber("rx-bytes"u8, nic.RxBytes);
                json.WriteNumber("tx-bytes"u8, nic.TxBytes);
                json.WriteEndObject();
            }));

    public static void ContainerInterfaces(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Cluster.Agent.GetContainerInterfaces(call.Guest), nic =>
        {
            json.WriteString("name"u8, nic.Name);
            json.WriteString("hwaddr"u8, nic.Mac);
            json.WriteString("hardware-address"u8, nic.Mac);
            json.WriteOptionalString("inet"u8, FindCidr(nic, false));
            json.WriteOptionalString("inet6"u8, FindCidr(nic, true));
            json.WritePropertyName("ip-addresses"u8);
            WriteAddresses(json, nic, prefixAsText: true);
        });

    public static void OsInfo(ApiCall call, Utf8JsonWriter json)
    {
        var os = call.Cluster.Agent.GetOs(call.Guest);
        WriteResult(json, () =>
        {
            json.WriteStartObject();
            json.WriteString("id"u8, os.Id);
            json.WriteString("name"u8, os.Name);
            json.WriteString("pretty-name"u8, os.PrettyName);
            json.WriteString("version"u8, os.Version);
            json.WriteString("version-id"u8, os.VersionId);
            json.WriteString("kernel-release"u8, os.Kernel);
            json.WriteString("kernel-version"u8, os.KernelVersion);
            json.WriteString("machine"u8, "x86_64");
            json.WriteEndObject();
        });
    }

    public static void FileSystems(ApiCall call, Utf8JsonWriter json)
    {
        var systems = call.Cluster.Agent.GetFileSystems(call.Guest);
        WriteResult(json, () => json.WriteObjectArray(systems, fs =>
            {
                json.WriteString("name"u8, fs.Name);
                json.WriteString("mountpoint"u8, fs.MountPoint);
                json.WriteString("type"u8, fs.Type);
                json.WriteNumber("total-bytes"u8, fs.Total);
                json.WriteNumber("used-bytes"u8, fs.Used);
                json.WriteStartArray("disk"u8);
                json.WriteStartObject();
                json.WriteString("dev"u8, fs.Device);
                json.WriteString("bus-type"u8, "scsi");
                json.WriteEndObject();
                json.WriteEndArray();
            }));
    }

    public static void HostName(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        call.Cluster.Agent.Ping(guest);
        WriteResult(json, () =>
        {
            json.WriteStartObject();
            json.WriteString("host-name"u8, guest.Name);
            json.WriteEndObject();
        });
    }

    public static void Ping(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        call.Delay =
            guest.Running && guest.AgentConfigured && !call.Cluster.Agent.IsResponding(guest)
                ? AgentTimeout
                : TimeSpan.Zero;
        call.Cluster.Agent.Ping(guest);
        WriteResult(json, () =>
        {
            json.WriteStartObject();
            json.WriteEndObject();
        });
    }

    public static void Trim(ApiCall call, Utf8JsonWriter json)
    {
        var systems = call.Cluster.Agent.Trim(call.Guest);
        WriteResult(json, () =>
        {
            json.WriteStartObject();
            json.WritePropertyName("paths"u8);
            json.WriteObjectArray(systems, fs =>
            {
                json.WriteString("path"u8, fs.MountPoint);
                json.WriteNumber("trimmed"u8, fs.Total - fs.Used);
                json.WriteNumber("minimum"u8, 0);
            });
            json.WriteEndObject();
        });
    }

    public static void Exec(ApiCall call, Utf8JsonWriter json)
    {
        // Version 7 takes a string list, so it splits a single value.
        var command =
            call is { MajorVersion: 7 } && call.GetValues("command").Count == 1
                ? call.GetList("command")
                : call.GetValues("command");
        var pid = call.Cluster.Agent.Exec(call.Guest, command, call.GetOptional("input-data") ?? "");
        json.WriteStartObject();
        json.WriteNumber("pid"u8, pid);
        json.WriteEndObject();
    }

    public static void ExecStatus(ApiCall call, Utf8JsonWriter json)
    {
        var command = call.Cluster.Agent.GetExecStatus(call.Guest, call.GetInt("pid") ?? 0);
        var exited = command.FinishesAt <= call.Cluster.Now;
        json.WriteStartObject();
        json.WriteFlag("exited"u8, exited);
        if (exited)
        {
            json.WriteNumber("exitcode"u8, command.ExitCode);
            json.WriteOptionalString("out-data"u8, ToByteCharacters(command.Out));
            json.WriteOptionalString("err-data"u8, ToByteCharacters(command.Err));
        }

        json.WriteEndObject();
    }

    // Proxmox does not decode a command's output, so each byte becomes one character.
    private static string ToByteCharacters(string text) => Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(text));

    private static void WriteResult(Utf8JsonWriter json, Action write)
    {
        json.WriteStartObject();
        json.WritePropertyName("result"u8);
        write();
        json.WriteEndObject();
    }

    private static void WriteAddresses(Utf8JsonWriter json, VirtualGuestInterface nic, bool prefixAsText) =>
        json.WriteObjectArray(nic.Addresses, address =>
        {
            json.WriteString("ip-address"u8, address.Address);
            json.WriteString("ip-address-type"u8, address.V6 ? "ipv6" : "ipv4");
            if (prefixAsText)
            {
                json.WriteString("prefix"u8, FormattableString.Invariant($"{address.Prefix}"));
            }
            else
            {
                json.WriteNumber("prefix"u8, address.Prefix);
            }
        });

    private static string? FindCidr(VirtualGuestInterface nic, bool v6) =>
        nic.Addresses.FirstOrDefault(a => a.V6 == v6) is { } address
            ? string.Create(null, $"{address.Address}/{address.Prefix}")
            : null;
}
