using System.Net;
using System.Net.Security;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>Configures Kestrel. Loopback uses HTTP; network access requires HTTPS or a trusted reverse proxy.</summary>
internal static class ListenerSetup
{
    private static readonly TimeSpan FirstByteTimeout = TimeSpan.FromSeconds(10);
    private static readonly byte[] HttpsRequiredResponse = Encoding.ASCII.GetBytes(
        """
        HTTP/1.1 400 Bad Request
        Connection: close
        Content-Type: text/plain; charset=utf-8
        Content-Security-Policy: default-src 'none'
        X-Content-Type-Options: nosniff
        Content-Length: 58

        This port requires HTTPS. Put https:// before the address.
        """.ReplaceLineEndings("\r\n")
    );

    public static WebApplicationBuilder AddListener(this WebApplicationBuilder builder)
    {
        var server = builder.Configuration.GetSection("Server").Get<ServerOptions>() ?? new();
        var tls = builder.Configuration.GetSection("Tls").Get<TlsOptions>() ?? new();
        var useTls = TerminatesTls(server, tls);
        if (useTls)
        {
            var folder = Path.Combine(Path.GetFullPath(builder.Configuration["Data:Folder"] ?? "data"), "tls");
            builder.WebHost.UseKestrelHttpsConfiguration();
            builder.Services.AddSingleton(s => new ServerCertificate(
                tls,
                server.AllowedHosts,
                folder,
                s.GetRequiredService<SecretProtector>(),
                s.GetRequiredService<ILogger<ServerCertificate>>(),
                s.GetRequiredService<WorkerSupervisor>()
            ));
            builder.Services.AddWorker<ServerCertificate>();
        }

        builder.Services.AddSingleton<RefusalLog>();
        if (server.BehindProxy)
        {
            builder.Services.Configure<ForwardedHeadersOptions>(o => ConfigureForwardedHeaders(o, server));
        }

        builder
            .WebHost.UseSetting(WebHostDefaults.ServerUrlsKey, null)
            .UseSetting(WebHostDefaults.HttpPortsKey, null)
            .UseSetting(WebHostDefaults.HttpsPortsKey, null);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = server.MaxBodyBytes;
            kestrel.Listen(
                server.Listen ?? throw new InvalidOperationException("Server:Address must be an IP address."),
                server.Port,
                listen =>
                {
                    if (useTls)
                    {
                        ConfigureTls(listen, kestrel.ApplicationServices.GetRequiredService<ServerCertificate>());
                    }
                }
            );
        });
        return builder;
    }

    public static bool TerminatesTls(ServerOptions server, TlsOptions tls) =>
        tls.HasCertificateFile || (!server.IsLoopback && !server.BehindProxy);

    /// <summary>
    /// A listener on <c>::</c> reports IPv4 addresses as <c>::ffff:192.0.2.1</c>. Converts them back, so that checks,
    /// logs and sessions see one form.
    /// </summary>
    public static void UsePlainIPv4Addresses(this WebApplication app) =>
        app.Use(
            (context, next) =>
            {
                var connection = context.Connection;
                if (connection.RemoteIpAddress is { IsIPv4MappedToIPv6: true })
                {
                    connection.RemoteIpAddress = connection.RemoteIpAddress.MapToIPv4();
                    connection.LocalIpAddress = connection.LocalIpAddress?.MapToIPv4();
                }

                return next(context);
            }
        );

    /// <summary>
    /// Behind a reverse proxy, accepts requests and forwarded headers only from the known networks. Direct loopback
    /// requests are allowed for local health checks.
    /// </summary>
    public static WebApplication UseKnownProxies(this WebApplication app)
    {
        var server = app.Services.GetRequiredService<IOptions<ServerOptions>>().Value;
        if (!server.BehindProxy)
        {
            return app;
        }

        var proxyNetworks = server.Networks.ToArray();
        var refusals = app.Services.GetRequiredService<RefusalLog>();
        app.Use(
            (context, next) =>
            {
                var remoteAddress = context.Connection.RemoteIpAddress;
                if (
                    remoteAddress is null
                    || Array.Exists(proxyNetworks, n => n.Contains(remoteAddress))
                    || (IPAddress.IsLoopback(remoteAddress) && !IsForwarded(context.Request))
                )
                {
                    return next(context);
                }

                return refusals.RefuseAsync(
                    context,
                    StatusCodes.Status403Forbidden,
                    "PROXY_UNKNOWN",
                    $"This server only accepts requests from its reverse proxy, and {remoteAddress} is not in "
                        + $"Server:KnownNetworks. Open the proxy's address instead."
                );
            }
        );
        app.UseForwardedHeaders();
        app.Use(
            (context, next) =>
            {
                // Traefik forwards the scheme of a WebSocket request as ws or wss.
                context.Request.Scheme = context.Request.Scheme.ToUpperInvariant() switch
                {
                    "WSS" => Uri.UriSchemeHttps,
                    "WS" => Uri.UriSchemeHttp,
                    _ => context.Request.Scheme,
                };
                return next(context);
            }
        );
        return app;
    }

    /// <summary>
    /// Whether the request came through a proxy. Works before and after the forwarded headers middleware.
    /// </summary>
    public static bool IsForwarded(HttpRequest request) =>
        request.Headers.ContainsKey("X-Forwarded-For")
        || request.Headers.ContainsKey("Forwarded")
        || request.Headers.ContainsKey("X-Original-For");

    // Trust only one hop. Otherwise a client in a known network could spoof its address.
    private static void ConfigureForwardedHeaders(ForwardedHeadersOptions options, ServerOptions server)
    {
        options.ForwardedHeaders =
            ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto | ForwardedHeaders.XForwardedHost;
        options.ForwardLimit = 1;
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        foreach (var network in server.Networks)
        {
            options.KnownIPNetworks.Add(network);
        }
    }

    private static void ConfigureTls(ListenOptions listen, ServerCertificate certificate)
    {
        listen.Use(next => connection => RejectPlainHttpAsync(connection, next));
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                OnConnection = context =>
                    ValueTask.FromResult(
                        new SslServerAuthenticationOptions
                        {
                            ServerCertificateContext = certificate.Select(context.ClientHelloInfo.ServerName),
                            ApplicationProtocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11],
                        }
                    ),
            }
        );
    }

    /// <summary>
    /// Answers plain HTTP on the TLS port with a hint. An HTTP method starts with an upper-case letter, and a TLS
    /// handshake never does.
    /// </summary>
    private static async Task RejectPlainHttpAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        using var timeout = new CancellationTokenSource(FirstByteTimeout, TimeProvider.System);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, connection.ConnectionClosed);
        var input = connection.Transport.Input;
        try
        {
            var read = await input.ReadAsync(linked.Token);
            var isPlainHttp = !read.Buffer.IsEmpty && char.IsAsciiLetterUpper((char)read.Buffer.FirstSpan[0]);
            if (!isPlainHttp)
            {
                input.AdvanceTo(read.Buffer.Start);
            }
            else
            {
                input.AdvanceTo(read.Buffer.End);
                await connection.Transport.Output.WriteAsync(HttpsRequiredResponse, linked.Token);
                return;
            }
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            return;
        }

        await next(connection);
    }
}
