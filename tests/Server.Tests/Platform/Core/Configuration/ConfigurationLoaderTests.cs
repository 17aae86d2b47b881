using System.Text;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ConfigurationLoaderTests : IDisposable
{
    private const string Guests = "Jarvis__Safety__ProtectedGuests";
    private readonly TestFolder _folder = new();
    private readonly Dictionary<string, string> _environment = [];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("100,102")]
    [InlineData(" 100 , 102 ,")]
    [InlineData("100,102\r")]
    [InlineData("\"100,102\"")]
    [InlineData("'100;102'")]
    [InlineData("\"100\",\"102\"\r")]
    [InlineData("[100, \"102\"]")]
    public void A_list_is_split_trimmed_and_unquoted(string value)
    {
        foreach (var name in new[] { Guests, $"{Guests}__0", "Safety__ProtectedGuests" })
        {
            _environment.Clear();
            _environment[name] = value;

            var rules = SafetyOptionsMapper.Map(Configuration(Load()).GetSection("Safety").Get<GateOptions>()!);

            Assert.Equal("100 102", string.Join(' ', rules.Protected.Select(rule => rule.Id)));
            Assert.Empty(Errors());
            Assert.Empty(Warnings());
        }
    }

    [Theory]
    [InlineData("/srv/a,b", "/srv/a,b")]
    [InlineData("/srv/a, /srv/b", "/srv/a|/srv/b")]
    [InlineData("[::1],[::2]", "[::1]|[::2]")]
    public void Paths_and_IPv6_addresses_stay_whole(string value, string items) =>
        Assert.Equal(items, string.Join('|', SettingValues.SplitList(value)));

    [Fact]
    public void An_item_with_commas_does_not_overwrite_the_next_item() =>
        Assert.Equal(
            "100 101 102",
            ProtectedGuests("--Safety:ProtectedGuests:0=100,101", "--Safety:ProtectedGuests:1=102")
        );

    [Theory]
    [InlineData("Server:Port", " \"5443\"\r", "5443")]
    [InlineData("Data:Folder", "'/srv/my data'", "/srv/my data")]
    [InlineData("Demo:AdminPort", "", null)]
    [InlineData("Safety:PlanSeconds", "30s", "30")]
    [InlineData("Safety:PlanSeconds", "1m 30s", "90")]
    [InlineData("Safety:ApprovalMinutes", "1 hour", "60")]
    [InlineData("Events:KeepDays", "2w", "14")]
    [InlineData("Clusters:0:CadenceSeconds", "2500ms", "2.5")]
    public void A_value_is_normalized(string key, string value, string? expected) =>
        Assert.Equal(expected, Load($"--{key}={value}").Values.GetValueOrDefault(key));

    [Theory]
    [InlineData("Safety:ProtectedGuests=100 102", "Safety:ProtectedGuests: '100 102' is invalid")]
    [InlineData("Safety:ProtectedGuests=99", "Safety:ProtectedGuests: '99' is invalid")]
    [InlineData("Safety:ProtectedGuests=0100", "Safety:ProtectedGuests: '0100' is invalid")]
    [InlineData("Safety:ProtectedGuests:0:Id=100", "Safety:ProtectedGuests:0 is invalid")]
    [InlineData("Safety:ProtectedNodes=pve*", "Safety:ProtectedNodes: 'pve*' is invalid")]
    [InlineData("Safety:TwoPersonTags=#prod", "Safety:TwoPersonTags: '#prod' is invalid")]
    [InlineData("Safety:ApprovalMinutes=30s", "Safety:ApprovalMinutes '30s' is invalid: got 0.5 minutes")]
    [InlineData("Safety:ApprovalMinutes=2h", "Safety:ApprovalMinutes '2h' is invalid: got 120 minutes")]
    [InlineData("Server:Port=5m", "Server:Port '5m' is invalid: expected")]
    [InlineData("Server:Port:0=80", "Server:Port is invalid: expected a single value")]
    [InlineData("Server:AllowedHosts=https://jarvis.test", "Server:AllowedHosts: 'https://jarvis.test' is invalid")]
    [InlineData("Demo:ClockSpeed=NaN", "Demo:ClockSpeed 'NaN' is invalid")]
    [InlineData("Agent:DailyUsd=100000000000000", "Agent:DailyUsd '100000000000000' is invalid")]
    [InlineData("Clusters:Key=main", "Clusters:Key is invalid: Clusters must be a list of objects")]
    [InlineData("Logging:LogLevel:Default=Verbose", "Logging:LogLevel:Default 'Verbose' is invalid")]
    public void An_invalid_value_is_reported_with_its_key(string setting, string error) =>
        Assert.StartsWith(error, Assert.Single(Errors($"--{setting}")), StringComparison.Ordinal);

    [Theory]
    [InlineData("""{ "Saftey": { "ProtectedGuests": [100, 101] } }""", "Safety:ProtectedGuests")]
    [InlineData("""{ "Jarvis": { "Safety": { "ProtectedGuests": [100] } } }""", "Safety:ProtectedGuests")]
    [InlineData("""{ "ProtectedGuests": [100] }""", "Safety:ProtectedGuests")]
    [InlineData("""{ "Cluster": [{ "Key": "main" }] }""", "Clusters:*:Key")]
    public void An_unknown_section_is_reported_with_a_suggestion_and_its_file(string json, string suggestion)
    {
        var file = Write("appsettings.json", $"\n{json}");

        Assert.EndsWith($"did you mean {suggestion}? ({file})", Assert.Single(Warnings()), StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_section_in_a_flag_is_reported() =>
        Assert.Equal(
            "Saftey:PlanSeconds is not a setting; did you mean Safety:PlanSeconds? (command line)",
            Assert.Single(Warnings("--Saftey:PlanSeconds=5"))
        );

    [Theory]
    [InlineData("JARVIS_SAFETY_PROTECTEDGUESTS", Guests)]
    [InlineData("JARVIS_SAFETY_PROTECTED_GUESTS_0", Guests)]
    [InlineData("Jarivs__Safety__ProtectedGuests", Guests)]
    [InlineData("JARVIS_CONFIG_FILE", "JARVIS_CONFIG")]
    [InlineData("JARVIS_ADMIN_PASSWORD", "JARVIS_ADMIN_PASSWORD_FILE")]
    public void A_misspelt_variable_is_reported_without_its_value(string name, string suggestion)
    {
        _environment[name] = "secret";

        Assert.Equal($"{name} is not a setting; did you mean {suggestion}?", Assert.Single(Warnings()));
    }

    [Fact]
    public void Empty_lists_comments_and_unrelated_variables_are_not_reported()
    {
        Write(
            "appsettings.json",
            """{ "//": "a note", "Clusters": [], "Agent": { "OpenAiCompatible": [] }, "Data": {}, "Safety": { "ProtectedGuests": [], "PlanSeconds": null } }"""
        );
        foreach (var name in new[] { "JARVIS_TOKEN", "JARVIS_LONG", "JARVIS_ADMIN_PASSWORD_FILE", "TERMINAL", "PATH" })
        {
            _environment[name] = "1";
        }

        _environment["Jarvis__Safety__ProtectedTags"] = "";

        Assert.Empty(Warnings());
        Assert.Empty(Errors());
    }

    [Fact]
    public void Files_are_overridden_by_the_environment_and_the_environment_by_flags()
    {
        Write("appsettings.json", """{ "Server": { "Port": 1 } }""");
        Assert.Equal("1", Load().Values["Server:Port"]);

        Directory.CreateDirectory(_folder.File("checkout"));
        Write("checkout/appsettings.json", """{ "Server": { "Port": 2 } }""");
        _environment["JARVIS_LAUNCHER_DIR"] = _folder.File("checkout");
        Assert.Equal("2", Load().Values["Server:Port"]);

        _environment["JARVIS_CONFIG"] = Write("variable.json", """{ "Server": { "Port": 3 } }""") + "\r";
        Assert.Equal("3", Load().Values["Server:Port"]);

        var flag = "--config=" + Write("flag.json", """{ "Server": { "Port": 4 } }""");
        Assert.Equal("4", Load(flag).Values["Server:Port"]);

        _environment["Jarvis__Server__Port"] = "5";
        Assert.Equal("5", Load(flag).Values["Server:Port"]);
        Assert.Equal("6", Load(flag, "--port=6").Values["Server:Port"]);
        Assert.Empty(Warnings(flag));
    }

    [Fact]
    public void A_later_source_does_not_open_a_closed_folder()
    {
        Write("appsettings.json", """{ "Files": { "Closed": ["/a"] } }""");

        var closed = Configuration(Load("--Files:Closed=/b")).GetSection("Files:Closed").Get<string[]>()!;

        Assert.Equal(["/a", "/b"], closed);
    }

    [Fact]
    public void Trimming_the_data_folder_does_not_abandon_existing_data()
    {
        using var parent = new TestFolder();
        var folder = Directory.CreateDirectory(parent.File("data\r")).FullName;
        File.WriteAllText(Path.Combine(folder, "jarvis.db"), "");
        _environment["Jarvis__Data__Folder"] = folder;

        var error = Assert.Throws<ConfigurationException>(() => Warnings());

        Assert.Contains($"Rename that folder to '{parent.File("data")}'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_protections_of_all_sources_add_up()
    {
        Write("appsettings.json", """{ "Safety": { "ProtectedGuests": [100, 101] } }""");
        _environment[Guests] = "";
        Assert.Equal("100 101", ProtectedGuests());

        _environment[Guests] = "101,102";
        Assert.Equal("100 101 102 103", ProtectedGuests("--Safety:ProtectedGuests:0=103"));
        Assert.Empty(Warnings());
    }

    [Theory]
    [InlineData("Safety:ProtectedGuest", false)]
    [InlineData("Safety:Anything", false)]
    [InlineData("Saftey:ProtectedGuests", false)]
    [InlineData("ProtectedGuests", false)]
    [InlineData("Files:Close", false)]
    [InlineData("Sever:Port", true)]
    public void An_unknown_key_stops_the_start_if_it_is_meant_as_a_protection(string key, bool starts)
    {
        using var output = new StringWriter();

        Assert.Equal(starts, HostingSetup.CreateBuilder([$"--{key}=100"]).TryConfigure(output));

        Assert.Contains($"{key} is not a setting", output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("JARVIS_SAFETY_PROTECTEDGUESTS", true)]
    [InlineData("JARVIS_SAFETY_ANYTHING", true)]
    [InlineData("Jarvis__Safety__ProtectedGuest", true)]
    [InlineData("JARVIS_CONFIG_FILE", false)]
    public void A_misspelt_variable_can_be_a_protection(string name, bool expected) =>
        Assert.Equal(expected, Assert.Single(CreateValidator(Load()).FindUnknownSettings([name])).IsProtection);

    [Theory]
    [InlineData("/usr/lib/jarvis/", null, true)]
    [InlineData("/usr/lib/jarvis/", "/srv/other.json", false)]
    [InlineData("/usr/lib/jarvis-old/", null, false)]
    [InlineData("/opt/jarvis/", null, false)]
    public void Only_the_installed_package_uses_the_system_file(string folder, string? named, bool expected) =>
        Assert.Equal(
            expected,
            new ConfigurationLoader(folder, _environment)
                .FindFiles(named, "Production")
                .Exists(file => file.Path == "/etc/jarvis/jarvis.json")
        );

    [Theory]
    [InlineData("/usr/lib/jarvis/", "{}", "/var/lib/jarvis/data")]
    [InlineData("/usr/lib/jarvis/", """{ "Data": { "Folder": "/srv/data" } }""", "/srv/data")]
    [InlineData("/opt/jarvis/", "{}", null)]
    public void The_installed_package_has_a_default_data_folder(string folder, string settings, string? expected)
    {
        var file = _folder.File("settings.json");
        File.WriteAllText(file, settings);

        var loaded = new ConfigurationLoader(folder, _environment).Load(["--config", file], "Production");

        Assert.Equal(expected, loaded.Values.GetValueOrDefault("Data:Folder"));
    }

    [Fact]
    public void A_missing_named_file_is_an_error()
    {
        var file = _folder.File("missing.json");
        _environment["JARVIS_CONFIG"] = file;

        var error = Assert.Throws<ConfigurationException>(() => Load());

        Assert.Equal($"{file} does not exist (named by JARVIS_CONFIG).", error.Message);
    }

    [Theory]
    [InlineData("utf-8", false, "\n")]
    [InlineData("utf-8", true, "\r\n")]
    [InlineData("utf-8", false, "\r")]
    [InlineData("utf-16", true, "\r\n")]
    [InlineData("utf-16BE", true, "\n")]
    public void A_file_gives_the_same_settings_however_it_was_saved(string encodingName, bool bom, string newline)
    {
        var encoding = Encoding.GetEncoding(encodingName);
        var text = "// note\n{\n\t\"Data\": { \"Folder\": \"/srv/Büro\", }, /* note */\n}\n".ReplaceLineEndings(
            newline
        );
        byte[] preamble = bom ? encoding.GetPreamble() : [];
        byte[] content = [.. preamble, .. encoding.GetBytes(text)];
        File.WriteAllBytes(_folder.File("appsettings.json"), content);

        Assert.Equal("/srv/Büro", Load().Values["Data:Folder"]);
    }

    [Theory]
    [InlineData("{\n\"a\": 1\n\"b\": 2\n}", "line 3: a comma is missing")]
    [InlineData("{\r\n\u201Ca\u201D: 1\r\n}", "line 2: typographic quotes")]
    [InlineData("{\n'a': 1\n}", "line 2: single quotes")]
    [InlineData("{\n\"a\": NaN\n}", "line 2: the value is not valid JSON")]
    [InlineData("{\n\"a\": \"x\"", "line 2: a closing quote, bracket or brace is missing")]
    [InlineData("{}\n}", "line 2: unexpected character")]
    [InlineData("Port = 1", "line 1: the settings must be a JSON object")]
    [InlineData("{\n\"a\": \"C:\\data\"\n}", "line 2: a backslash")]
    [InlineData(" \n", "line 1: the file is empty")]
    public void An_invalid_file_is_reported_with_its_line_and_cause(string json, string cause)
    {
        var file = Write("appsettings.json", json);

        var error = Assert.Throws<ConfigurationException>(() => Load());

        Assert.StartsWith($"{file}, {cause}", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "a": 1, "A": 2 }""", "duplicate key 'A'")]
    [InlineData("""{ "Safety": { "ProtectedGuests": "100", "protectedguests": [] } }""", "protectedguests")]
    [InlineData("""{ "Safety": { "ProtectedGuests": "100", "ProtectedGuests": [] } }""", "duplicate key")]
    [InlineData("[]", "must be an object")]
    [InlineData("""{ "a": thesecret, "b": "thesecret" }""", "unexpected character")]
    public void An_invalid_file_is_reported_without_its_values(string json, string cause)
    {
        var file = Write("appsettings.json", json);

        var error = Assert.Throws<ConfigurationException>(() => Load());

        Assert.StartsWith(file, error.Message, StringComparison.Ordinal);
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("thesecret", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_in_another_encoding_is_refused() =>
        Assert.All(SavedFiles.GetUnreadableEncodings("""{ "Data": { "Folder": "Büro" } }"""), content =>
        {
            var file = _folder.Save("appsettings.json", content);

            var error = Assert.Throws<ConfigurationException>(() => Load());

            Assert.Equal($"{file} cannot be read: The text is not valid UTF-8. Save the file as UTF-8.", error.Message);
        });

    [Fact]
    public void An_oversized_file_is_refused()
    {
        Write("appsettings.json", "{}" + new string(' ', TextFile.MaxBytes));

        var error = Assert.Throws<ConfigurationException>(() => Load());

        Assert.Contains("limit of 1 MiB", error.Message, StringComparison.Ordinal);
    }

    private static IConfigurationRoot Configuration(LoadedConfiguration loaded) =>
        new ConfigurationBuilder().AddInMemoryCollection(loaded.Values).Build();

    private static SettingsValidator CreateValidator(LoadedConfiguration loaded) =>
        new(Configuration(loaded), ServerAssemblies.All);

    private LoadedConfiguration Load(params string[] args) =>
        new ConfigurationLoader(_folder.Path, _environment).Load(args, "Production");

    private IReadOnlyList<string> Errors(params string[] args) => CreateValidator(Load(args)).GetErrors();

    private List<string> Warnings(params string[] args)
    {
        var loaded = Load(args);
        return
        [
            .. CreateValidator(loaded).FindUnknownSettings(loaded.Variables, loaded.Declared).Select(s => s.Message),
        ];
    }

    private string ProtectedGuests(params string[] args) =>
        string.Join(' ', Configuration(Load(args)).GetSection("Safety").Get<GateOptions>()!.ProtectedGuests);

    private string Write(string name, string content)
    {
        File.WriteAllText(_folder.File(name), content);
        return _folder.File(name);
    }
}
