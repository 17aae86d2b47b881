using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Validates the address of a UPS, and reads the UPS once.</summary>
internal sealed class UpsConnectionTester(NutClient client, TimeProvider time)
{
    private const int MaxListedNames = 8;

    /// <summary>Removes the padding of pasted values, and the brackets of an IPv6 address.</summary>
    public static UpsTestRequest Normalize(UpsTestRequest request)
    {
        var host = PastedText.Clean(request.Host ?? "");
        var upsName = PastedText.Clean(request.UpsName ?? "");
        return new(host is ['[', .. var ipv6, ']'] ? ipv6 : host, request.Port, upsName is "" ? null : upsName);
    }

    public static string FormatNames(IReadOnlyList<string> names) => NameList.Format(names, MaxListedNames);

    public async Task<Result<UpsTestResult, ApiError>> TestAsync(
        UpsTestRequest request,
        CancellationToken cancellationToken
    )
    {
        var normalized = Normalize(request);
        if (Validate(normalized) is { } error)
        {
            return ApiError.BadRequest("UPS_ADDRESS", error);
        }

        try
        {
            return await ReadAsync(new(normalized.Host, normalized.Port), normalized.UpsName, cancellationToken);
        }
        catch (NutException e)
        {
            return ApiError.Unprocessable("UPS_UNREADABLE", e.Message);
        }
    }

    private static string? Validate(UpsTestRequest request)
    {
        if (NumericHost.GetError(request.Host) is { } hostError)
        {
            return hostError;
        }

        if (Uri.CheckHostName(request.Host) is UriHostNameType.Unknown or UriHostNameType.Basic)
        {
            return "Enter the host name or IP address of the NUT server, without a port or UPS name.";
        }

        if (request.Port is < 1 or > ushort.MaxValue)
        {
            return $"The port must be 1 to {ushort.MaxValue}. NUT uses {NutAddress.DefaultPort} by default.";
        }

        return request.UpsName is null || NutAddress.IsValidUpsName(request.UpsName)
            ? null
            : $"A UPS name has up to {NutAddress.MaxUpsNameLength} letters, digits, dots, hyphens and underscores.";
    }

    private async Task<UpsTestResult> ReadAsync(
        NutAddress address,
        string? requestedName,
        CancellationToken cancellationToken
    )
    {
        var names = await client.ListUpsNamesAsync(address, cancellationToken);
        if (names.Count == 0)
        {
            throw new NutException($"The NUT server at {address} has no UPS. Add the UPS to its ups.conf.");
        }

        if (requestedName is null && names.Count > 1)
        {
            return new(names, null, null);
        }

        var upsName = names.FirstOrDefault(name =>
            requestedName is null || name.Equals(requestedName, StringComparison.OrdinalIgnoreCase)
        );
        if (upsName is null)
        {
            throw new NutException(
                $"The NUT server at {address} has no UPS named {requestedName}. It has {FormatNames(names)}."
            );
        }

        var variables = await client.ReadVariablesAsync(address, upsName, cancellationToken);
        var now = time.GetUtcNow();
        var unknown = UpsStatusFactory.CreateUnknown(
            new("", upsName, address.Host, address.Port, upsName, null, []),
            now
        );
        return new(names, upsName, UpsStatusFactory.FromVariables(unknown, variables, now));
    }
}
