using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.Configuration.EnvironmentVariables;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Validation;

namespace Jarvis.Platform.Core;

/// <summary>
/// Sets up the infrastructure that all features share: configuration, listeners, error responses, security headers,
/// rate limits, health checks, telemetry and the web app.
/// </summary>
public static class HostingSetup
{
    internal const int ConfigurationError = 78;
    internal const int Unavailable = 69;

    /// <summary>Creates a builder with the configuration of <see cref="ConfigurationLoader"/>.</summary>
    /// <exception cref="ConfigurationException">A configuration file is missing, unreadable or invalid.</exception>
    public static WebApplicationBuilder CreateBuilder(string[] args)
    {
        var builder = CreateSlimBuilder(args);
        var loaded = ConfigurationLoader.ForThisProcess().Load(args, builder.Environment.EnvironmentName);

        // The loader has read these sources too. Left in place, their raw list items would show through.
        var hostSources = builder
            .Configuration.Sources.Where(source =>
                source
                    is not (
                        FileConfigurationSource
                        or CommandLineConfigurationSource
                        or EnvironmentVariablesConfigurationSource { Prefix: null or "" }
                    )
            )
            .ToList();
        builder.Configuration.Sources.Clear();
        hostSources.ForEach(builder.Configuration.Sources.Add);
        builder.Configuration.AddInMemoryCollection(loaded.Values);
        builder.Services.AddSingleton(loaded);
        return builder;
    }

    private static WebApplicationBuilder CreateSlimBuilder(string[] args)
    {
        try
        {
            return WebApplication.CreateSlimBuilder(
                new WebApplicationOptions
                {
                    Args = ["--hostBuilder:reloadConfigOnChange=false", .. args],
                    ContentRootPath = AppContext.BaseDirectory,
                }
            );
        }
        catch (Exception e) when (e is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            // The framework always parses these files. Reading them again throws an error with the line and cause.
            foreach (var file in Directory.EnumerateFiles(AppContext.BaseDirectory, "appsettings*.json"))
            {
                _ = ConfigurationFile.Read(file);
            }

            throw new ConfigurationException($"{e.Message} Save it as UTF-8 JSON without duplicate keys.", e);
        }
    }

    /// <summary>Returns what <see cref="CreateBuilder"/> loaded, or null for a builder that was created differently.</summary>
    internal static LoadedConfiguration? GetLoadedConfiguration(this WebApplicationBuilder builder) =>
        builder.Services.FirstOrDefault(s => s.ServiceType == typeof(LoadedConfiguration))?.ImplementationInstance
        as LoadedConfiguration;

    /// <summary>Validates the settings. Errors prevent the start, warnings do not.</summary>
    internal static (IReadOnlyList<string> Errors, IReadOnlyList<string> Warnings) CheckSettings(
        this WebApplicationBuilder builder
    )
    {
        var validator = new SettingsValidator(builder.Configuration, ServerAssemblies.All);
        var loaded = builder.GetLoadedConfiguration();
        var unknown = validator
            .FindUnknownSettings(loaded?.Variables ?? [], loaded?.Declared)
            .ToLookup(setting => setting.IsProtection, setting => setting.Message);
        return ([.. validator.GetErrors(), .. unknown[true]], [.. unknown[false]]);
    }

    /// <summary>
    /// A builder for a server inside another command. It reads only the given settings, not <c>appsettings.json</c> or the
    /// environment. It writes no log and leaves signals such as Ctrl+C to that command.
    /// </summary>
    internal static WebApplicationBuilder CreateIsolatedBuilder(IEnumerable<KeyValuePair<string, string?>> settings)
    {
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions
            {
                ContentRootPath = AppContext.BaseDirectory,
                EnvironmentName = Environments.Production,
            }
        );
        builder.Configuration.Sources.Clear();
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<IHostLifetime, PassiveLifetime>();
        return builder;
    }

    /// <summary>
    /// Validates the configuration and writes each warning and error on its own line. Returns false if there are
    /// errors.
    /// </summary>
    public static bool TryConfigure(this WebApplicationBuilder builder, TextWriter output)
    {
        var (errors, warnings) = builder.CheckSettings();
        builder.Services.AddSingleton(new SettingsWarnings(warnings));
        foreach (var warning in warnings)
        {
            output.WriteLine($"warning: {warning}");
        }

        if (errors.Count == 0)
        {
            return true;
        }

        output.WriteLine("The configuration is invalid:");
        foreach (var error in errors)
        {
            output.WriteLine($"  {error}");
        }

        return false;
    }

    public static WebApplicationBuilder AddHosting(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        UnrestrictedHost.AddTo(services);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(OutboundTransport.Default);
        services.AddOptions<ServerOptions>().BindConfiguration("Server");
        services.AddOptions<TlsOptions>().BindConfiguration("Tls");
        services.AddOptions<WebOptions>().BindConfiguration("Web");
        services.ConfigureHttpJsonOptions(o =>
        {
            o.SerializerOptions.NumberHandling = JsonNumberHandling.Strict;
            o.SerializerOptions.Converters.Add(
                new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false)
            );
        });
        foreach (var setup in ServerTypes.CreateAll<IGeneratedCodeSetup>())
        {
            setup.AddTo(services);
        }

        services.PostConfigure<ValidationOptions>(RemoveDuplicateResolvers);
        services.TryAddSingleton<WorkerSupervisor>();
        services.AddHealthChecks().AddCheck<WorkerHealthCheck>("workers");
        services.AddSingleton<WebAppFileServer>();
        services.AddCompression();
        return builder.AddListener().AddProblems().AddTelemetry().AddApiDescription();
    }

    /// <summary>Each assembly adds the same resolver of attributes, and each copy would read every endpoint's parameters.</summary>
    private static void RemoveDuplicateResolvers(ValidationOptions options)
    {
        var resolvers = options.Resolvers.DistinctBy(resolver => resolver.GetType()).ToList();
        options.Resolvers.Clear();
        resolvers.ForEach(options.Resolvers.Add);
    }

    /// <summary>Adds the middleware pipeline. Call it before the features map their endpoints.</summary>
    public static WebApplication UseHosting(this WebApplication app)
    {
        app.UsePlainIPv4Addresses();
        app.UseSecurityHeaders();
        app.UseProblems();
        app.UseKnownProxies();
        app.UseHostAndOriginCheck();
        app.UseRouting();
        WebAppFileServer.Use(app);
        app.UseAuthentication();
        app.UseRateLimits();
        app.UseAuthorization();
        app.UseCompression();
        return app;
    }

    public static WebApplication MapHosting(this WebApplication app)
    {
        HealthApi.Map(app);
        TelemetrySetup.Map(app);
        OpenApiSetup.Map(app);
        return app;
    }

    /// <summary>
    /// Runs the server until <paramref name="stoppingToken"/> is canceled, and returns its exit code. Errors that an
    /// operator can fix are printed as one line, without a stack trace.
    /// </summary>
    public static async Task<int> RunUntilExitAsync(
        this WebApplication app,
        TextWriter output,
        CancellationToken stoppingToken
    )
    {
        try
        {
            // The start is not canceled midway, because the host would then not stop the services that have started.
            if (!stoppingToken.IsCancellationRequested)
            {
                await app.StartAsync(CancellationToken.None);
                await app.WaitForShutdownAsync(stoppingToken);
            }

            return 0;
        }
        catch (OptionsValidationException e)
        {
            foreach (var failure in e.Failures)
            {
                await output.WriteLineAsync($"The configuration is invalid: {failure}");
            }

            return ConfigurationError;
        }
        catch (Exception e) when (DescribeListenError(e) is { } failure)
        {
            // The listener starts last. Without a stop, every background service would log its cancellation as an error.
            await app.StopAsync(CancellationToken.None);
            await output.WriteLineAsync(failure.Message);
            return failure.ExitCode;
        }
        finally
        {
            await app.DisposeAsync();
        }
    }

    private static (int ExitCode, string Message)? DescribeListenError(Exception error) =>
        error switch
        {
            IOException { InnerException: Microsoft.AspNetCore.Connections.AddressInUseException } => (
                Unavailable,
                $"{error.Message} Choose another port with Server:Port (--Server:Port N)."
            ),
            // Unlike a busy port or a missing address, this does not pass by itself, so systemd must not restart.
            SocketException { SocketErrorCode: SocketError.AccessDenied } => (
                ConfigurationError,
                $"Cannot listen on Server:Address and Server:Port: {error.Message}. "
                    + $"Use a port above 1023, or grant CAP_NET_BIND_SERVICE as described in docs/guide/network.md."
            ),
            SocketException => (
                Unavailable,
                $"Cannot listen on Server:Address and Server:Port: {error.Message}. Use an address of this machine."
            ),
            _ => null,
        };
}
