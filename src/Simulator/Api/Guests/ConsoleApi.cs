using System.Text.Json;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Api;

/// <summary>Issues console ports and tickets. <see cref="ConsoleSocket"/> serves the WebSocket.</summary>
internal static class ConsoleApi
{
    /// <summary>How long the console task waits for a client to connect.</summary>
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    public static void Terminal(ApiCall call, Utf8JsonWriter json)
    {
        RequireShells(call);
        Open(call, json, "vncshell", "");
    }

    /// <summary>
    /// Succeeds for every authorized caller. As in Proxmox, problems are reported on the terminal itself.
    /// </summary>
    public static void GuestTerminal(ApiCall call, Utf8JsonWriter json)
    {
        _ = call.Guest;
        Open(call, json, "vncproxy", call.Path["vmid"]);
    }

    public static void Guest(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        if (!guest.Running && guest.Kind == GuestKind.Qemu)
        {
            throw PveException.Failed($"VM {guest.VmId} is not running");
        }

        Open(call, json, "vncproxy", call.Path["vmid"]);
    }

    public static void Socket(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("port"u8, call.GetRequired("port"));
        json.WriteEndObject();
    }

    private static void Open(ApiCall call, Utf8JsonWriter json, string type, string id)
    {
        var path = ConsoleSocket.ConsolePath(call);
        var ticket = call.Context.Tickets.IssueConsole(call.User, path);
        var isText = call.Endpoint.Path.EndsWith("termproxy", StringComparison.Ordinal);
        var password = isText || !GeneratesPassword(call) ? null : call.Context.Consoles.CreateVncPassword();
        if (password is not null && call.Cluster.Release.Major >= 8)
        {
            // For clients that still use the first eight characters of the ticket as the password.
            ticket = $"{password}:{ticket}";
        }

        var vncPassword = isText ? null : password ?? ticket;
        var port = 0;
        var upid = call.Cluster.Tasks.Launch(call.LiveNode, type, id, call.User, run =>
        {
            port = call.Context.Consoles.Reserve(path, call.User, ticket, vncPassword, run);
            run.After(ConnectTimeout, () =>
            {
                if (call.Context.Consoles.IsUnclaimed(port, ticket))
                {
                    run.Complete();
                }
            });
        });
        json.WriteStartObject();
        json.WriteNumber("port"u8, port);
        json.WriteString("ticket"u8, ticket);
        json.WriteString("upid"u8, upid);
        json.WriteString("user"u8, call.User);
        if (!isText)
        {
            json.WriteString("cert"u8, call.Context.Certificates.Root.ExportCertificatePem());
            if (password is not null)
            {
                json.WriteString("password"u8, password);
            }
        }

        json.WriteEndObject();
    }

    /// <summary>Proxmox VE 7 uses the ticket as the VNC password unless the caller asks for a separate one.</summary>
    private static bool GeneratesPassword(ApiCall call) =>
        call.Cluster.Release.Major >= 8
        || call.GetFlag("generate-password")
        || call.Context.Consoles.VncServer is not null;

    private static void RequireShells(ApiCall call)
    {
        if (!call.Context.Consoles.ShellsEnabled)
        {
            throw PveException.Failed("shell access is disabled in this simulator; enable it with --terminal");
        }
    }
}
