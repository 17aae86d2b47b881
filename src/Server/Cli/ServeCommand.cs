using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Runs the server until it is stopped.</summary>
internal static class ServeCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var settings = new List<string>(args.Settings);
        if (args.Flags.TryGetValue("--listen", out var listen))
        {
            if (ParseListenOption(listen) is not { } listenSettings)
            {
                await args.Console.Error.WriteLineAsync(
                    $"jarvis: invalid --listen value '{listen}'. Specify an address, a port or both, such as "
                        + $"0.0.0.0:5443, [::]:5443, 10.0.0.5 or 5443."
                );
                return HostingSetup.ConfigurationError;
            }

            settings.AddRange(listenSettings);
        }

        if (args.Flags.TryGetValue("--behind-proxy", out var networks))
        {
            settings.Add("--Server:BehindProxy=true");
            settings.AddRange(
                networks
                    .Split(',', StringSplitOptions.TrimEntries)
                    .Select((n, i) => string.Create(CultureInfo.InvariantCulture, $"--Server:KnownNetworks:{i}={n}"))
            );
        }

        var app = await Product.BuildAsync([.. settings], args.Console.Error, builder =>
        {
            builder.Services.AddSingleton<IHostLifetime, ServerLifetime>();
            builder.AddSystemdIntegration();
        });
        return app is null
            ? HostingSetup.ConfigurationError
            : await app.RunUntilExitAsync(args.Console.Error, cancellationToken);
    }

    /// <summary>
    /// Converts <c>ADDRESS:PORT</c>, <c>ADDRESS</c> or <c>PORT</c> to settings. Returns null if the text is invalid.
    /// </summary>
    internal static IReadOnlyList<string>? ParseListenOption(string text)
    {
        if (ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var portOnly))
        {
            return [Port(portOnly)];
        }

        if (IsAddress(text))
        {
            return [Address(text)];
        }

        var separator = text.LastIndexOf(':');
        if (
            separator < 0
            || !ushort.TryParse(
                text.AsSpan(separator + 1),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var port
            )
        )
        {
            return null;
        }

        var host = text[..separator];
        if (host.StartsWith('[') && host.EndsWith(']') && IsAddress(host[1..^1]))
        {
            return [Address(host[1..^1]), Port(port)];
        }

        return !host.Contains(':', StringComparison.Ordinal) && IsAddress(host) ? [Address(host), Port(port)] : null;

        static string Address(string address) => $"--Server:Address={address}";
        static string Port(ushort port) => string.Create(CultureInfo.InvariantCulture, $"--Server:Port={port}");
    }

    private static bool IsAddress(string text) => ServerOptions.Parse(text) is not null;
}
