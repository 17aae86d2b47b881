using System.Text.Json;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Api;

/// <summary>Hands out console ports and tickets; the websocket itself is served elsewhere.</summary>
internal static class ConsoleApi
{
    /// <summary>So long a worker waits for somebody to come.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    public static void Terminal(Call call, Utf8JsonWriter json)
    {
        RequireShells(call);
        Open(call, json, "vncshell", "");
    }

    /// <summary>Given to whoever may: what is missing is said on the terminal itself, as the real one does.</summary>
    public static void GuestTerminal(Call call, Utf8JsonWriter json)
    {
        _ = call.Guest;
        Open(call, json, "vncproxy", call.Path["vmid"]);
    }

    public static void Guest(Call call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        if (!guest.Running && guest.Kind == GuestKind.Qemu)
        {
            throw PveException.Failed($"VM {guest.VmId} is not running");
        }

        Open(call, json, "vncproxy", call.Path["vmid"]);
    }

    public static void Socket(Call call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("port"u8, call.Text("port"));
        json.WriteEndObject();
    }

    private static void Open(Call call, Utf8JsonWriter json, string type, string id)
    {
        var path = ConsoleSocket.ConsolePath(call);
        var ticket = call.Context.Tickets.IssueConsole(call.User, path);
        var isText = call.Endpoint.Path.EndsWith("termproxy", StringComparison.Ordinal);
        var port = 0;
        var upid = call.Cluster.Launch(call.LiveNode, type, id, call.User, run =>
        {
            port = call.Context.Consoles.Open(path, call.User, ticket, isText, run);
            run.After(Patience, () =>
            {
                if (call.Context.Consoles.Waits(port, ticket))
                {
                    run.Done();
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
            if (call.Flag("generate-password"))
            {
                json.WriteString("password"u8, Guid.NewGuid().ToString("N")[..8]);
            }
        }

        json.WriteEndObject();
    }

    private static void RequireShells(Call call)
    {
        if (!call.Context.Consoles.Shells)
        {
            throw PveException.Failed("shell access is switched off in this simulator (--terminal)");
        }
    }
}
