using System.Net;
using System.Net.WebSockets;
using System.Text;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Opens a terminal on a node.</summary>
    public async Task<ProxmoxTerminal> OpenNodeTerminalAsync(string node, CancellationToken cancellationToken) =>
        await OpenTerminalAsync(
            ApiPath.Create("/nodes/{node}/termproxy", node),
            ApiPath.Create("/nodes/{node}/vncwebsocket", node),
            cancellationToken
        );

    /// <summary>
    /// Opens the console of a running container, or of a running VM with a serial port. For other guests, Proxmox
    /// prints the reason in the terminal and closes it.
    /// </summary>
    /// <exception cref="ProxmoxException">
    /// <see cref="ProxmoxFailure.NotSupported"/>: the terminal rejected an API token, as it does before qemu-server
    /// 9.1.7 and pve-container 6.1.3 (on Proxmox VE 8: 8.4.7 and 5.3.4).
    /// </exception>
    public async Task<ProxmoxTerminal> OpenGuestTerminalAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        await OpenTerminalAsync(
            GuestPath("/termproxy", node, type, vmid),
            GuestPath("/vncwebsocket", node, type, vmid),
            cancellationToken
        );

    /// <summary>
    /// Opens the graphical console of a running guest and authenticates to its VNC server. For a container, Proxmox
    /// draws the text console.
    /// </summary>
    /// <remarks>
    /// Needs VM.Console. The WebSocket must be opened on the same host within 10 s. If the response has no
    /// <c>password</c>, the ticket is the password.
    /// </remarks>
    public async Task<ProxmoxVncConnection> OpenGuestVncAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        await OpenConsoleAsync(
            GuestPath("/vncproxy", node, type, vmid),
            new Form().Add("websocket", true),
            GuestPath("/vncwebsocket", node, type, vmid),
            ProxmoxVncConnection.AuthenticateAsync,
            cancellationToken
        );

    private Task<ProxmoxTerminal> OpenTerminalAsync(
        ApiPath proxy,
        ApiPath socketPath,
        CancellationToken cancellationToken
    ) => OpenConsoleAsync(proxy, new Form(), socketPath, LogInToTerminalAsync, cancellationToken);

    private async Task<ProxmoxTerminal> LogInToTerminalAsync(
        WebSocket socket,
        TerminalTicket ticket,
        RequestContext call,
        CancellationToken cancellationToken
    )
    {
        await socket.SendAsync(
            Encoding.UTF8.GetBytes($"{ticket.User}:{ticket.Ticket}\n"),
            WebSocketMessageType.Binary,
            true,
            cancellationToken
        );
        // The first terminal output may arrive in the same message as the greeting.
        var greeting = new byte[64];
        var received = await socket.ReceiveAsync(greeting.AsMemory(), cancellationToken);
        return greeting.AsSpan(0, received.Count).StartsWith("OK"u8)
            ? new(socket, call, greeting.AsMemory(2, received.Count - 2))
            : throw TicketRejected(call, null);
    }

    private ProxmoxException TicketRejected(RequestContext call, Exception? inner) =>
        call.CreateException(
            session.UsesApiToken ? ProxmoxFailure.NotSupported : ProxmoxFailure.Forbidden,
            "the terminal rejected the ticket and closed the connection",
            inner
        );

    private async Task<T> OpenConsoleAsync<T>(
        ApiPath proxy,
        Form form,
        ApiPath socketPath,
        Func<WebSocket, TerminalTicket, RequestContext, CancellationToken, Task<T>> authenticate,
        CancellationToken cancellationToken
    )
    {
        // The port is opened on the node that handled the request, whichever node the terminal belongs to.
        var (data, endpoint) = await WriteWithFailoverAsync(HttpMethod.Post, proxy, form, cancellationToken);
        var ticket = Deserialize(data, json.TerminalTicket, HttpMethod.Post, proxy);
        var path = socketPath.WithQuery(new Form().Add("port", ticket.Port).Add("vncticket", ticket.Ticket));
        var call = new RequestContext(HttpMethod.Get, socketPath, endpoint, session.Redact);
        using var timeout = CreateTimeout(options.Timeout, cancellationToken);
        var socket = new ClientWebSocket();
        try
        {
            await ConnectAsync(socket, endpoint, path, timeout, cancellationToken);
            return await authenticate(socket, ticket, call, timeout.Token);
        }
        catch (Exception failure)
        {
            var status = (int)socket.HttpStatusCode;
            socket.Dispose();
            throw failure switch
            {
                WebSocketException when status is not (0 or 101) => call.CreateException(
                    ProxmoxExceptionFactory.GetFailureKind(status),
                    $"the WebSocket upgrade failed with status {status}",
                    failure,
                    status
                ),
                WebSocketException { InnerException: HttpRequestException connectionError } =>
                    ProxmoxExceptionFactory.FromConnectionError(call, connectionError, endpoint.RejectedFingerprint),
                WebSocketException when status is 101 => TicketRejected(call, failure),
                WebSocketException => call.CreateException(ProxmoxFailure.Unreachable, failure.Message, failure),
                OperationCanceledException when !cancellationToken.IsCancellationRequested => call.CreateException(
                    ProxmoxFailure.Timeout,
                    "the terminal did not open in time",
                    failure
                ),
                _ => failure,
            };
        }
    }

    private async Task ConnectAsync(
        ClientWebSocket socket,
        Endpoint endpoint,
        ApiPath path,
        RequestTimeoutSource timeout,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, endpoint.Address);
        await session.AuthenticateAsync(
            request,
            (user, password) => LogInAsync(endpoint, user, password, timeout, cancellationToken),
            timeout.Token
        );
        foreach (var (name, values) in request.Headers.NonValidated)
        {
            socket.Options.SetRequestHeader(name, values.ToString());
        }

        socket.Options.HttpVersion = HttpVersion.Version11;

        // Proxmox VE 6 requires this subprotocol.
        socket.Options.AddSubProtocol("binary");

        // Keep-alives detect a node that lost power without closing the connection.
        socket.Options.KeepAliveInterval = options.TerminalSilence;
        socket.Options.KeepAliveTimeout = options.TerminalSilence;
        socket.Options.CollectHttpResponseDetails = true;
        var address = new UriBuilder(new Uri(endpoint.Address, "/api2/json" + path.Value))
        {
            Scheme = Uri.UriSchemeWss,
        };
        await socket.ConnectAsync(address.Uri, endpoint.Terminals, timeout.Token);
    }
}
