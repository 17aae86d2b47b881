using System.Diagnostics;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class SettingsValidatorTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(
        "Auth:AccessMinutes",
        "abc",
        "Auth:AccessMinutes 'abc' is invalid: expected a whole number from 1 to 60."
    )]
    [InlineData("Auth:AccessMinutes", "0", "Auth:AccessMinutes '0' is invalid: expected a whole number from 1 to 60.")]
    [InlineData(
        "Auth:AccessMinutes",
        "1.5",
        "Auth:AccessMinutes '1.5' is invalid: expected a whole number from 1 to 60."
    )]
    [InlineData(
        "Auth:AccessMinutes",
        "99999999999",
        "Auth:AccessMinutes '99999999999' is invalid: expected a whole number from 1 to 60."
    )]
    [InlineData(
        "Auth:AdminUser",
        "Bad Name",
        "Auth:AdminUser 'Bad Name' is invalid: expected 1 to 64 characters from a-z 0-9 . _ -, starting with a letter or digit."
    )]
    [InlineData("Metrics:AllowLoopback", "maybe", "Metrics:AllowLoopback 'maybe' is invalid: expected true or false.")]
    [InlineData("Server:Port", "70000", "Server:Port '70000' is invalid: expected a whole number from 0 to 65535.")]
    [InlineData(
        "Server:AllowedOrigins:0",
        "not an address",
        "Server:AllowedOrigins:0 'not an address' is invalid: expected a list, each an absolute URL such as https://host:port."
    )]
    [InlineData(
        "Server:AllowedOrigins:0",
        "http://a/b",
        "Server:AllowedOrigins: 'http://a/b' is invalid: expected only a scheme, host and port, such as http://localhost:5173."
    )]
    [InlineData(
        "Server:Address",
        "1",
        "Server:Address: '1' is invalid: expected an IP address or localhost. Use 127.0.0.1 or ::1 for this machine only, and 0.0.0.0 or :: for all interfaces."
    )]
    [InlineData(
        "Server:Address",
        "my.host",
        "Server:Address: 'my.host' is invalid: expected an IP address or localhost. Use 127.0.0.1 or ::1 for this machine only, and 0.0.0.0 or :: for all interfaces."
    )]
    [InlineData(
        "Server:BehindProxy",
        "true",
        "Server:KnownNetworks: Server:BehindProxy requires the networks of the reverse proxy, such as 10.0.0.5/32 or 127.0.0.0/8."
    )]
    [InlineData(
        "Server:KnownNetworks:0",
        "10.0.0.5/32",
        "Server:KnownNetworks: this setting requires Server:BehindProxy=true. Remove it if there is no reverse proxy."
    )]
    [InlineData(
        "Tls:CertificateFile",
        "/none.pem",
        "Tls:CertificateFile: this setting requires Tls:KeyFile. Set both, or neither to use the built-in CA."
    )]
    [InlineData(
        "Tls:KeyFile",
        "/none.key",
        "Tls:KeyFile: this setting requires Tls:CertificateFile. Set both, or neither to use the built-in CA."
    )]
    [InlineData("Tls:Names:0", "a b", "Tls:Names: 'a b' is invalid: expected a host name or IP address.")]
    [InlineData(
        "Telemetry:OtlpEndpoint",
        "collector",
        "Telemetry:OtlpEndpoint 'collector' is invalid: expected an absolute URL such as https://host:port."
    )]
    [InlineData(
        "Demo:Scenario",
        "foo",
        "Demo:Scenario: 'foo' is invalid: expected homelab, three-nodes, fleet or an empty value."
    )]
    [InlineData(
        "Demo:Nodes",
        "3",
        "Demo:Nodes: Demo:Nodes and Demo:Guests can only be used when Demo:Scenario is fleet."
    )]
    [InlineData("Demo:Nodes", "251", "Demo:Nodes '251' is invalid: expected a whole number from 1 to 250.")]
    [InlineData(
        "Kestrel:Endpoints:x:Url",
        "http://0.0.0.0:80",
        "Kestrel:Endpoints is not used; set Server:Address and Server:Port."
    )]
    public void An_invalid_value_is_reported_with_its_key_and_the_allowed_values(
        string key,
        string value,
        string message
    ) => Assert.Equal([message], CreateValidator((key, value)).GetErrors());

    [Theory]
    [InlineData("Server:Address", "127.0.0.010")]
    [InlineData("Server:KnownNetworks:0", "127.0.0.010/32")]
    [InlineData("Voice:SpeechUrl", "http://127.0.0.010:5000")]
    [InlineData("Wake:Nodes:0:Address", "127.0.0.010")]
    [InlineData("Clusters:0:Endpoints:0", "127.0.0.010:8006")]
    public void An_address_that_would_be_read_as_octal_is_refused(string key, string value) =>
        Assert.Contains(
            "leading zero",
            Assert.Single(CreateValidator((key, value)).GetErrors()),
            StringComparison.Ordinal
        );

    [Fact]
    public void All_errors_are_reported_at_once() =>
        Assert.Equal(
            3,
            CreateValidator(("Auth:AccessMinutes", "0"), ("Server:Port", "x"), ("Metrics:MaxSeries", "-1"))
                .GetErrors()
                .Count
        );

    [Fact]
    public void The_defaults_are_valid() => Assert.Empty(CreateValidator().GetErrors());

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("127.1.2.3")]
    [InlineData("::1")]
    [InlineData("localhost")]
    [InlineData("0.0.0.0")]
    [InlineData("::")]
    public void Listen_addresses_are_accepted(string address) =>
        Assert.Empty(CreateValidator(("Server:Address", address)).GetErrors());

    [Theory]
    [InlineData("10.0.0.5/33", "expected a network such as 10.0.0.5/32")]
    [InlineData("proxy.lan", "expected a network such as 10.0.0.5/32")]
    [InlineData("0.0.0.0/0", "it matches every address")]
    [InlineData("::/0", "it matches every address")]
    public void An_invalid_or_unrestricted_proxy_network_is_rejected(string network, string reason) =>
        Assert.Contains(
            reason,
            Assert.Single(
                CreateValidator(("Server:BehindProxy", "true"), ("Server:KnownNetworks:0", network)).GetErrors()
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_secret_entered_instead_of_its_file_name_is_not_echoed()
    {
        var validator = new SettingsValidator(
            Configuration(("Picky:TokenFile", "hunter2hunter2")),
            [typeof(PickyOptions).Assembly]
        );
        var error = Assert.Single(validator.GetErrors());
        Assert.StartsWith("Picky:TokenFile is invalid", error, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_entry_of_an_options_list_is_validated()
    {
        var validator = new SettingsValidator(
            Configuration(
                ("Picky:TokenFile", "a/b"),
                ("Many:0:Count", "1"),
                ("Many:1:Count", "11"),
                ("Many:1:Cuont", "1")
            ),
            [typeof(PickyOptions).Assembly]
        );
        Assert.Equal(["Many:1:Count '11' is invalid: expected a whole number from 1 to 10."], validator.GetErrors());
        Assert.Equal(
            ["Many:1:Cuont is not a setting; did you mean Many:*:Count?"],
            validator.FindUnknownSettings([]).Select(setting => setting.Message)
        );
    }

    [Fact]
    public void An_unknown_key_is_reported_with_the_most_similar_key()
    {
        var unknown = CreateValidator(("Auth:AcessMinutes", "5"))
            .FindUnknownSettings([
                "Jarvis__Sever__Port",
                "JARVIS__METRICS__ALLOWLOOPBACK",
                "Jarvis__Nonsense",
                "PATH",
                "Jarvis__Logging__LogLevel__Default",
            ]);
        Assert.Equal(
            [
                "Auth:AcessMinutes is not a setting; did you mean Auth:AccessMinutes?",
                "Nonsense is not a setting; see docs/reference/configuration.md.",
                "Sever:Port is not a setting; did you mean Server:Port?",
            ],
            unknown.Select(setting => setting.Message)
        );
    }

    [Fact]
    public void Every_options_class_is_sealed_and_has_a_default_for_every_setting() =>
        Assert.All(SettingsClass.Discover(ServerAssemblies.All), settings =>
        {
            Assert.True(settings.Type.IsSealed, settings.Type.Name);
            Assert.NotNull(Activator.CreateInstance(settings.Type));
        });

    [Fact]
    public async Task Invalid_settings_exit_with_78_and_one_line_per_error_without_a_stack_trace()
    {
        var (code, output) = await RunAsync("--Server:Address=everywhere", "--Auth:SessionDays=0");
        Assert.Equal(78, code);
        Assert.Contains("Server:Address: 'everywhere' is invalid", output, StringComparison.Ordinal);
        Assert.Contains(
            "Auth:SessionDays '0' is invalid: expected a whole number from 1 to 365.",
            output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("   at ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_port_in_use_exits_with_a_one_line_error()
    {
        await using var server = await TestServer.StartAsync();
        using var data = new TestFolder();
        var (code, output) = await RunAsync($"--Server:Port={server.Address.Port}", $"--Data:Folder={data.Path}");
        Assert.Equal(69, code);
        Assert.Contains("Choose another port with Server:Port", output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_address_of_another_machine_exits_with_a_one_line_error()
    {
        using var data = new TestFolder();
        var (code, output) = await RunAsync(
            "--listen",
            "192.0.2.1:0",
            "--behind-proxy",
            "192.0.2.9/32",
            "--data",
            data.Path
        );
        Assert.Equal(69, code);
        Assert.Contains("Cannot listen on Server:Address and Server:Port: ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ASP_NET_Core_url_settings_open_no_additional_listener()
    {
        await using var server = await TestServer.StartAsync([("urls", "http://0.0.0.0:0"), ("http_ports", "0")]);
        Assert.Equal("127.0.0.1", server.Address.Host);
    }

    private static SettingsValidator CreateValidator(params (string Key, string Value)[] settings) =>
        new(Configuration(settings), ServerAssemblies.All);

    private static IConfigurationRoot Configuration(params (string Key, string Value)[] settings) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(settings.Select(s => KeyValuePair.Create(s.Key, (string?)s.Value)))
            .Build();

    private static async Task<(int Code, string Output)> RunAsync(params string[] args)
    {
        var start = new ProcessStartInfo("dotnet", [typeof(Product).Assembly.Location, .. args])
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        try
        {
            var error = process.StandardError.ReadToEndAsync(Cancellation);
            var output = process.StandardOutput.ReadToEndAsync(Cancellation);
            await process.WaitForExitAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation);
            return (process.ExitCode, await error + await output);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill();
            }
        }
    }
}

/// <summary>Settings for these tests.</summary>
public sealed class PickyOptions
{
    [System.ComponentModel.DataAnnotations.RegularExpression(".*/.*", ErrorMessage = "a path")]
    public string TokenFile { get; set; } = "a/b";
}

/// <summary>A list for these tests.</summary>
public sealed class ManyOptions
{
    internal const string Section = "Many:*";

    [System.ComponentModel.DataAnnotations.Range(1, 10)]
    public int Count { get; set; } = 1;
}
