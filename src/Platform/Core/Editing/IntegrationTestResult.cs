namespace Jarvis.Platform.Core;

/// <summary>The result of a real request to an external service. A failed test is returned as an error with its cause.</summary>
/// <param name="Summary">What the service returned.</param>
/// <param name="HasWarnings">The service responded, but the summary names a problem.</param>
public sealed record IntegrationTestResult(string Summary, bool HasWarnings = false);
