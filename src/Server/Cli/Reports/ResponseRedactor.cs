using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Cli;

/// <summary>Redacts Proxmox API responses by an allowlist: a field without a rule is dropped, and a value that does not
/// fit its rule is replaced. JSON types stay as they were, because they differ between Proxmox versions and cause bugs.
/// Stateful: use one instance per cluster.</summary>
internal sealed partial class ResponseRedactor
{
    private const string Placeholder = MessageRedactor.Placeholder;
    private readonly ReportPseudonyms _names = new();
    private readonly MessageRedactor _messages;
    private readonly HealthCheckFieldRules _healthCheckRules;

    public ResponseRedactor()
    {
        _messages = new(_names);
        _healthCheckRules = new(_names);
    }

    public string RedactMessage(string message) => _messages.Redact(message);

    public string RedactPath(ReportRequest request)
    {
        var index = 0;
        return PathPlaceholder.Replace(request.Template, match =>
        {
            var value = request.Segments[index++];
            return match.Value switch
            {
                "{node}" => _names.Node(value),
                "{storage}" => _names.Storage(value),
                "{job}" => _names.Get("job", value),
                "{upid}" => _names.Upid(value),
                "{vmid}" => Number(value),
                _ => _names.Device(value),
            };
        });
    }

    /// <summary>Only <c>disk</c> comes from the cluster. The other parameters are constants of the collector.</summary>
    public JsonObject RedactQuery(ReportRequest request)
    {
        var query = new JsonObject();
        foreach (var (name, value) in request.Query)
        {
            query[name] = name == "disk" ? _names.Device(value) : value;
        }

        return query;
    }

    public JsonNode? RedactData(string template, JsonElement data) =>
        template == "/access/permissions" && data.ValueKind is JsonValueKind.Object
            ? RedactMap(data, _names.ObjectPath, RedactPrivileges)
            : RedactValue(template, data, _ => Placeholder);

    private static string Number(string text) => NumberPattern.IsMatch(text) ? text : Placeholder;

    private static string KeepIfMatches(Regex pattern, string text) => pattern.IsMatch(text) ? text : Placeholder;

    private static string Version(string text) =>
        VersionPrefix.Match(text) is { Success: true } match ? match.Value : Placeholder;

    private static string? Sibling(JsonElement parent, string key) =>
        parent.TryGetProperty(key, out var value) ? value.ToString() : null;

    private static JsonObject RedactMap(
        JsonElement map,
        Func<string, string> redactKey,
        Func<JsonElement, JsonNode?> redactValue
    )
    {
        var result = new JsonObject();
        foreach (var property in map.EnumerateObject())
        {
            result[redactKey(property.Name)] = redactValue(property.Value);
        }

        return result;
    }

    private JsonNode? RedactPrivileges(JsonElement privileges) =>
        privileges.ValueKind is JsonValueKind.Object
            ? RedactMap(privileges, name => KeepIfMatches(Privilege, name), value => RedactValue("", value, Number))
            : RedactValue("", privileges, Number);

    private JsonNode? RedactValue(string template, JsonElement value, Func<string, string> rule)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                return RedactObject(template, value);
            case JsonValueKind.Array:
                return new JsonArray(
                    value.EnumerateArray().Select(item => RedactValue(template, item, rule)).ToArray()
                );
            case JsonValueKind.String:
                return JsonValue.Create(rule(value.GetString()!));
            case JsonValueKind.Number:
                // Proxmox may send a name that consists of digits as a number.
                var digits = value.GetRawText();
                var redacted = rule(digits);
                return redacted == digits ? JsonNode.Parse(digits) : JsonValue.Create(redacted);
            case JsonValueKind.True or JsonValueKind.False:
                return JsonValue.Create(value.GetBoolean());
            default:
                return null;
        }
    }

    private JsonObject RedactObject(string template, JsonElement parent)
    {
        var result = new JsonObject();
        foreach (var property in parent.EnumerateObject())
        {
            if (property is { Name: "checks", Value.ValueKind: JsonValueKind.Object })
            {
                result[property.Name] = RedactMap(
                    property.Value,
                    code => KeepIfMatches(CephCheckCode, code),
                    check => RedactValue(template, check, Number)
                );
            }
            else if (FindRule(template, property.Name, parent) is { } rule)
            {
                result[property.Name] = RedactValue(template, property.Value, rule);
            }
        }

        return result;
    }

    /// <summary>Returns null for a field that is dropped.</summary>
    private Func<string, string>? FindRule(string template, string key, JsonElement parent)
    {
        if (template == AuditSource.VmConfig.Template)
        {
            return FindPendingRule(key, parent);
        }

        if (template is ReportPlan.JobVolumesTemplate)
        {
            return FindJobVolumeRule(key);
        }

        if (_healthCheckRules.Find(template, key, parent) is { } rule)
        {
            return rule;
        }

        var isConfig = template.EndsWith("/config", StringComparison.Ordinal);
        var isTask = template.EndsWith("/tasks", StringComparison.Ordinal);
        var isHardware = template is "/nodes/{node}/status" or "/nodes/{node}/disks/list";
        return key switch
        {
            _ when isConfig && DiskKey.IsMatch(key) => text => PropertyString(text, isDisk: true),
            _ when isConfig && PropertyKey.IsMatch(key) => text => PropertyString(text, isDisk: false),
            "prune-backups" or "migration" => text => PropertyString(text, isDisk: false),
            "id" when isTask => _names.TaskTarget,
            "type" when isTask => _names.TaskType,
            "id" => text => Id(template, text),
            "name" or "hostname" => text => Name(template, Sibling(parent, "type"), text),
            "nodes" when template == "/cluster/status" => Number,
            "nodes" => _names.NodeList,
            "node" or "source" or "target" or "host" or "preferred_node" or "quorum_names" => _names.Node,
            "storage" => _names.Storage,
            "pool" when template == "/storage" => null,
            "pool" or "poolid" => _names.Pool,
            "tags" => _names.Tags,
            "user" => _names.User,
            "tokenid" => text => _names.Get("token", text),
            "upid" => _names.Upid,
            "volid" => _names.Volume,
            "devpath" => _names.Device,
            "mountpoint" or "dumpdir" => _names.FilePath,
            "parent" => text => _names.Get("snapshot", text),
            "group" or "rule" => text => _names.Get(key, text),
            "vmid" or "exclude" or "sid" or "resources" => text => KeepIfMatches(GuestList, text),
            "schedule" or "dow" or "starttime" => text => KeepIfMatches(Schedule, text),
            "service" => Service,
            "filename" => text => KeepIfMatches(CertificateFile, text),
            "model" or "vendor" when isHardware => text => KeepIfMatches(HardwareModel, text),
            "flags" when isHardware => null,
            "Package" => text =>
                Sibling(parent, "Origin") is "Debian" or "Proxmox" ? text : _names.Get("package", text),
            "version" or "release" or "pveversion" or "kversion" or "running-qemu" => Version,
            "Version" or "OldVersion" or "RunningKernel" => Version,
            "raw" => text => KeepIfMatches(SmartRawValue, text),
            _ when ReportVocabulary.TextFields.Contains(key) => Text,
            _ when ReportVocabulary.NumericFields.Contains(key) => NumberOrWord,
            _ => null,
        };
    }

    /// <summary>A row holds one setting of a VM, whose values follow the rule for that setting.</summary>
    private Func<string, string>? FindPendingRule(string key, JsonElement row) =>
        key switch
        {
            "key" => text => KeepIfMatches(SettingName, text),
            "value" or "pending" => FindRule("/config", Sibling(row, "key") ?? "", row) ?? (_ => Placeholder),
            "delete" => Number,
            _ => null,
        };

    private static Func<string, string>? FindJobVolumeRule(string key) =>
        key switch
        {
            "children" or "included" => Number,
            "id" => text => KeepIfMatches(GuestOrVolumeId, text),
            "reason" => text => text is "backup=no" or "disabled" or "not a volume" ? text : Placeholder,
            _ => null,
        };

    private static string NumberOrWord(string text) => ReportVocabulary.Words.Contains(text) ? text : Number(text);

    private string Service(string name) =>
        ReportVocabulary.Services.Contains(name) ? name : _names.Get("service", name);

    private string Text(string text) =>
        text is "0" or "1" || text.Split([',', '+']).All(ReportVocabulary.Words.Contains)
            ? text
            : _messages.Redact(text);

    private string Id(string template, string id) =>
        template switch
        {
            "/cluster/backup" => _names.Get("job", id),
            "/cluster/ha/status/current" when id.StartsWith("lrm:", StringComparison.Ordinal) => "lrm:"
                + _names.Node(id[4..]),
            _ when GeneratedId.IsMatch(id) => id,
            _ => _names.ObjectPath(id),
        };

    private string Name(string template, string? type, string name) =>
        template switch
        {
            "/cluster/status" when type == "cluster" => _names.Get("cluster", name),
            "/cluster/status" or "/cluster/config/join" => _names.Node(name),
            "/nodes/{node}/services" => Service(name),
            "/nodes/{node}/disks/smart" => KeepIfMatches(SmartAttribute, name),
            "/nodes/{node}/ceph/osd" when type == "host" => _names.Node(name),
            "/nodes/{node}/ceph/osd" => GeneratedId.IsMatch(name) ? name : _names.Get("bucket", name),
            "/nodes/{node}/disks/zfs" or "/nodes/{node}/disks/zfs/{name}" => _names.Device(name),
            "/nodes/{node}/qemu/{vmid}/agent/get-fsinfo" => _names.Device(name),
            _ when template.EndsWith("/snapshot", StringComparison.Ordinal) => name == "current"
                ? name
                : _names.Get("snapshot", name),
            _ => _names.Get("guest", name),
        };

    /// <summary>A guest setting such as <c>local-lvm:vm-100-disk-0,size=32G</c>.</summary>
    private string PropertyString(string text, bool isDisk) =>
        string.Join(',', text.Split(',').Select(part => Property(part, isDisk)).OfType<string>());

    private string? Property(string part, bool isDisk) =>
        part.Split('=', 2) switch
        {
            [var value] when isDisk && value is not ("none" or "cdrom") => _names.Volume(value),
            [var value] => OptionValue(value),
            [var key and ("file" or "volume"), var value] => $"{key}={_names.Volume(value)}",
            ["host", "spice"] => part,
            [var key, var value] when ReportVocabulary.MacOptions.Contains(key) => $"{key}={_names.MacAddress(value)}",
            [var key and ("name" or "bridge" or "mapping" or "host"), var value] => $"{key}={_names.Device(value)}",
            [var key and ("ip" or "ip6"), var value] when value.Contains('/', StringComparison.Ordinal) =>
                $"{key}={_names.Get("address", value)}/0",
            ["mp", var value] => $"mp={_names.FilePath(value)}",
            [var key, var value] when ReportVocabulary.Options.Contains(key) => $"{key}={OptionValue(value)}",
            _ => null,
        };

    private static string OptionValue(string value) =>
        ReportVocabulary.Words.Contains(value) ? value : KeepIfMatches(Size, value);

    [GeneratedRegex(@"\A[0-9]{1,9}(:(rootfs|[a-z]{2,8}[0-9]{1,3}))?\z")]
    private static partial Regex GuestOrVolumeId { get; }

    [GeneratedRegex(@"\{[a-z]+\}")]
    private static partial Regex PathPlaceholder { get; }

    [GeneratedRegex(@"\A\s*(-?[0-9]{1,20}(\.[0-9]{1,30})?([eE][+-]?[0-9]{1,3})?)?\s*\z")]
    private static partial Regex NumberPattern { get; }

    [GeneratedRegex(@"\A[0-9]{1,15}(\.[0-9]{1,6})?[KMGT]?\z")]
    private static partial Regex Size { get; }

    [GeneratedRegex(
        @"\A(pve-manager/|Linux )?[0-9]([0-9.:~+-]|pve|deb|bpo|pmx|beta|rc|u(?=[0-9])){0,40}(/[0-9a-f]{8,16})?"
    )]
    private static partial Regex VersionPrefix { get; }

    [GeneratedRegex(@"\A[A-Z][A-Za-z]+(\.[A-Z][A-Za-z]+){1,2}\z")]
    private static partial Regex Privilege { get; }

    [GeneratedRegex(@"\A[a-z][a-z0-9_-]{1,30}\z")]
    private static partial Regex SettingName { get; }

    [GeneratedRegex(@"\A[A-Z]+(_[A-Z0-9]+){1,8}\z")]
    private static partial Regex CephCheckCode { get; }

    [GeneratedRegex(@"\A(rootfs|(scsi|virtio|sata|ide|efidisk|tpmstate|mp|unused)[0-9]{1,3})\z")]
    private static partial Regex DiskKey { get; }

    [GeneratedRegex(@"\A(agent|cpu|features|memory|startup|(net|ipconfig|hostpci|usb|serial|dev)[0-9]{1,3})\z")]
    private static partial Regex PropertyKey { get; }

    [GeneratedRegex(@"\A\s*(-?[0-9]{1,9}(-[0-9]{1,9})?|osd\.[0-9]{1,9}|service:(vm|ct):[0-9]{1,9})\z")]
    private static partial Regex GeneratedId { get; }

    [GeneratedRegex(@"\A(((vm|ct):)?[0-9]{1,9}([,; ]+|\z))*\z")]
    private static partial Regex GuestList { get; }

    [GeneratedRegex(
        @"\A([0-9*/:,~ -]|\.\.|mon|tue|wed|thu|fri|sat|sun|(sday|nesday|rsday|urday|day)|minutely|hourly|daily|weekly"
            + @"|monthly|yearly|annually|quarterly|semiannually|utc)*\z",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Schedule { get; }

    [GeneratedRegex(@"\A(pve-root-ca|pve-ssl|pveproxy-ssl)\.pem\z")]
    private static partial Regex CertificateFile { get; }

    [GeneratedRegex(@"\A[A-Za-z0-9 ()@._/+-]{0,80}\z")]
    private static partial Regex HardwareModel { get; }

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9_/-]{0,40}\z")]
    private static partial Regex SmartAttribute { get; }

    [GeneratedRegex(@"\A[0-9]{1,20}( \(Min/Max [0-9]{1,3}/[0-9]{1,3}\))?\z")]
    private static partial Regex SmartRawValue { get; }
}
